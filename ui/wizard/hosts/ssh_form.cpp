#include "ui/wizard/hosts/ssh_form.h"

#include "ui/document/finding_messages.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/forms/finished_entry.h"
#include "ui/widgets/forms/form.h"
#include "ui/widgets/text.h"
#include "ui/wizard/hosts/leader_form.h"

#include <QDir>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QIntValidator>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

const auto clusterAddress = QStringLiteral("cluster_address");

} // namespace

QString sshPortText(int port)
{
    return port == 0 ? QString() : QString::number(port);
}

QWidget *withKeyBrowser(QLineEdit *line)
{
    auto *both = new QWidget;
    auto *button = new QPushButton(SshForm::tr("Browse…"));
    button->setAutoDefault(false);
    auto *layout = new QHBoxLayout(both);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(line, 1);
    layout->addWidget(button);
    both->setFocusProxy(line);
    QObject::connect(button, &QPushButton::clicked, line, [both, line] {
        auto *dialog = new QFileDialog(both, SshForm::tr("Private key"), QDir::homePath() + QStringLiteral("/.ssh"));
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setFileMode(QFileDialog::ExistingFile);
        QObject::connect(dialog, &QFileDialog::fileSelected, line, [line](const QString &file) {
            const QString home = QDir::homePath() + QLatin1Char('/');
            line->setText(file.startsWith(home) ? QStringLiteral("~/") + file.mid(home.size()) : file);
            Q_EMIT line->textEdited(line->text());
        });
        dialog->open();
    });
    return both;
}

void SshForm::labelFields()
{
    labelField(QStringLiteral("hosts[].") + clusterAddress, tr("Cluster address"), tr("Hosts, SSH and options"));
}

SshForm::SshForm(ProjectDocument &document, int row, QWidget *parent)
    : QWidget(parent), document_(document), row_(row), form_(new Form)
{
    const Host &host = document.project().hosts.at(static_cast<std::size_t>(row));
    QLineEdit *user = addLine(
        QStringLiteral("ssh.user"), tr("User"), [this](const Project &p) { return access(p).user; },
        [this](Project &p, const QString &text) { access(p).user = text; });
    QLineEdit *port = addLine(
        QStringLiteral("ssh.port"), tr("Port"), [this](const Project &p) { return sshPortText(access(p).port); },
        [this](Project &p, const QString &text) { access(p).port = text.toInt(); });
    port->setValidator(new QIntValidator(0, 99999, port));
    QLineEdit *key = addLine(
        QStringLiteral("ssh.key"), tr("Key file"), [this](const Project &p) { return access(p).key; },
        [this](Project &p, const QString &text) { access(p).key = text; });
    addLine(
        QStringLiteral("ssh.jump_host"), tr("Jump host"), [this](const Project &p) { return access(p).jumpHost; },
        [this](Project &p, const QString &text) { access(p).jumpHost = text; });
    addLine(
        clusterAddress, tr("Cluster address"),
        [this](const Project &p) { return p.hosts[static_cast<std::size_t>(row_)].clusterAddress; },
        [this](Project &p, const QString &text) { p.hosts[static_cast<std::size_t>(row_)].clusterAddress = text; });
    setFocusProxy(host.ssh.key.isEmpty() ? user : key);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(boldLabel(tr("Only for %1").arg(fontMetrics().elidedText(host.name, Qt::ElideMiddle, 220))));
    layout->addWidget(form_);
    layout->addWidget(new LeaderForm(document, row));
    setFixedWidth(std::max(440, form_->sizeHint().width()));

    connect(&document, &ProjectDocument::changed, this, &SshForm::follow);
    follow();
}

QLineEdit *SshForm::addLine(const QString &field, const QString &label,
                            const std::function<QString(const Project &)> &value,
                            const std::function<void(Project &, const QString &)> &change)
{
    auto *line = new QLineEdit;
    line->setObjectName(field);
    const bool isKey = field == QLatin1String("ssh.key");
    const QString help = field == clusterAddress ? tr("Address that other members use, if different.") : QString();
    form_->addField(field, label, isKey ? withKeyBrowser(line) : line, help);
    QString plain = label;
    line->setAccessibleName(plain.remove(QLatin1Char('&')));
    connect(line, &QLineEdit::textEdited, this, [this, field, change](const QString &text) {
        // One step of undo for a field of a host, however long it is typed in.
        const QString key = QStringLiteral("%1 %2").arg(row_).arg(field);
        document_.edit(tr("Change SSH access"), key, [&](Project &project) { change(project, text.trimmed()); });
    });
    onEntryFinished(*line, *line, [line] { line->setModified(false); }); // see AutomaticCheck
    lines_.push_back({field, line, value});
    return line;
}

const SshAccess &SshForm::access(const Project &project) const
{
    return project.hosts[static_cast<std::size_t>(row_)].ssh;
}

SshAccess &SshForm::access(Project &project) const
{
    return project.hosts[static_cast<std::size_t>(row_)].ssh;
}

QString SshForm::placeholder(const QString &field) const
{
    const Project &project = document_.project();
    const SshAccess &all = project.ssh;
    if (field == clusterAddress)
        return project.hosts[static_cast<std::size_t>(row_)].address;
    const QString common = field == QLatin1String("ssh.user")   ? all.user
                           : field == QLatin1String("ssh.port") ? sshPortText(all.port)
                           : field == QLatin1String("ssh.key")  ? all.key
                                                                : all.jumpHost;
    if (!common.isEmpty())
        return tr("%1 (default)").arg(common);
    return field == QLatin1String("ssh.key") ? tr("SSH agent or ~/.ssh/config") : tr("as in ~/.ssh/config");
}

void SshForm::follow()
{
    if (row_ >= static_cast<int>(document_.project().hosts.size())) {
        setEnabled(false);
        return;
    }
    for (const Line &line : lines_) {
        const QString value = line.value(document_.project());
        if (line.editor->text().trimmed() != value)
            line.editor->setText(value);
        line.editor->setPlaceholderText(placeholder(line.field));
    }
    const QString own = QStringLiteral("hosts[%1].").arg(row_);
    std::vector<std::pair<QString, FieldMessage>> messages;
    for (auto &[field, message] : messagesOf(document_.project(), document_.openFindings())) {
        if (field.startsWith(own))
            messages.emplace_back(field.mid(own.size()), message);
    }
    form_->setMessages(messages);
}

} // namespace howdah::ui
