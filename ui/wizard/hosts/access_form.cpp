#include "ui/wizard/hosts/access_form.h"

#include "ui/document/field_bindings.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/forms/finished_entry.h"
#include "ui/widgets/forms/fold.h"
#include "ui/wizard/hosts/ssh_form.h"

#include <QGridLayout>
#include <QIntValidator>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

namespace howdah::ui {

AccessForm::AccessForm(ProjectDocument &document, QWidget *parent)
    : QWidget(parent),
      grid_(new QGridLayout(this)),
      cluster_(new QLineEdit),
      user_(new QLineEdit),
      key_(new QLineEdit),
      jumpHost_(new QLineEdit),
      fold_(new Fold(tr("&Jump host"), jumpHost_))
{
    grid_->setContentsMargins(0, 0, 0, 0);
    grid_->setHorizontalSpacing(12);
    grid_->setVerticalSpacing(0);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);

    auto *port = new QLineEdit;
    port->setValidator(new QIntValidator(0, 99999, port));
    port->setFixedWidth(72);
    addColumn(QStringLiteral("cluster"), tr("C&luster name"), cluster_, cluster_, 3);
    addColumn(QStringLiteral("ssh.user"), tr("SSH &user"), user_, user_, 3);
    addColumn(QStringLiteral("ssh.key"), tr("SSH ke&y file"), key_, withKeyBrowser(key_), 5);
    addColumn(QStringLiteral("ssh.port"), tr("SSH &port"), port, port, 0);
    addJumpHost();
    setFocusProxy(cluster_);

    cluster_->setPlaceholderText(tr("required, e.g. orders"));
    cluster_->setToolTip(tr("Used as the Patroni scope, as the pgBackRest stanza and in file names on the hosts."));
    user_->setPlaceholderText(tr("as in ~/.ssh/config"));
    user_->setToolTip(tr("Must be root or be allowed to run all commands with sudo."));
    key_->setPlaceholderText(tr("SSH agent or ~/.ssh/config"));
    port->setPlaceholderText(QStringLiteral("22"));

    auto *bindings = new FieldBindings(document, this);
    const QString step = tr("Change SSH settings");
    bindings->bind(
        cluster_, QStringLiteral("cluster"), tr("Change the cluster name"),
        [](auto &project) -> auto & { return project.cluster; });
    bindings->bind(
        user_, QStringLiteral("ssh.user"), step, [](auto &project) -> auto & { return project.ssh.user; });
    bindings->bind(
        key_, QStringLiteral("ssh.key"), step, [](auto &project) -> auto & { return project.ssh.key; });
    bindings->bind(
        jumpHost_, QStringLiteral("ssh.jump_host"), step, [](auto &project) -> auto & { return project.ssh.jumpHost; });
    bindings->bindLine(
        port, QStringLiteral("ssh.port"), step, [](const Project &project) { return sshPortText(project.ssh.port); },
        [](Project &project, const QString &text) { project.ssh.port = text.toInt(); });
    bindings->follow([this](const Project &project) {
        if (!project.ssh.jumpHost.isEmpty())
            fold_->setChecked(true);
    });
    for (QLineEdit *line : findChildren<QLineEdit *>())
        onEntryFinished(*line, *line, [line] { line->setModified(false); }); // see AutomaticCheck
}

void AccessForm::addColumn(const QString &field, const QString &label, QLineEdit *line, QWidget *editor, int stretch)
{
    auto *title = new QLabel(label);
    title->setBuddy(line);
    line->setObjectName(field);
    line->setAccessibleName(QString(label).remove(QLatin1Char('&')));
    labelField(field, label, tr("Hosts"));
    grid_->addWidget(title, 0, columns_);
    grid_->addWidget(editor, 1, columns_);
    grid_->setColumnStretch(columns_++, stretch);
}

void AccessForm::addJumpHost()
{
    const QString label = fold_->text();
    fold_->setFixedHeight(fontMetrics().height() + 6);
    jumpHost_->setObjectName(QStringLiteral("ssh.jump_host"));
    jumpHost_->setAccessibleName(QString(label).remove(QLatin1Char('&')));
    jumpHost_->setPlaceholderText(QStringLiteral("user@host:port"));
    QSizePolicy policy = jumpHost_->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // unfolding moves no other field
    jumpHost_->setSizePolicy(policy);
    labelField(jumpHost_->objectName(), label, tr("Hosts"));
    grid_->addWidget(fold_, 0, columns_, Qt::AlignLeft);
    grid_->addWidget(jumpHost_, 1, columns_);
    grid_->setColumnStretch(columns_++, 3);
    connect(fold_, &QToolButton::clicked, this, [this](bool open) {
        if (open)
            jumpHost_->setFocus();
    });
}

void AccessForm::focusLogin()
{
    QLineEdit *line = key_->text().isEmpty() ? user_ : key_;
    line->setFocus();
    line->selectAll();
}

QWidget *AccessForm::lastField() const
{
    return jumpHost_;
}

} // namespace howdah::ui
