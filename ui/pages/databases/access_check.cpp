#include "ui/pages/databases/access_check.h"

#include "core/project/network_address.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QFormLayout>
#include <QGridLayout>
#include <QLineEdit>

namespace howdah::ui {

namespace {

void replaceChoices(QComboBox &choice, const QStringList &names)
{
    const QSignalBlocker quiet(choice);
    const QString before = choice.currentText();
    choice.clear();
    choice.addItems(names);
    choice.setCurrentText(before);
}

} // namespace

LiveAccess::Reading effectiveAccess(const Workspace &workspace, const LiveAccess &live)
{
    if (live.reading())
        return *live.reading();
    ClusterFacts facts;
    for (const Host &host : workspace.document.project().hosts) {
        if (const HostFacts *known = workspace.knowledge.facts(host.name))
            facts.insert(host.name, *known);
    }
    return {expectedAccess(workspace.document.project(), facts), facts, {}};
}

AccessCheck::AccessCheck(Workspace &workspace, LiveAccess &live, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      live_(live),
      login_(new QComboBox),
      database_(new QComboBox),
      address_(new QLineEdit),
      source_(mutedLabel()),
      rows_(new QGridLayout)
{
    auto *form = new QFormLayout;
    form->addRow(tr("Login"), login_);
    form->addRow(tr("Database"), database_);
    form->addRow(tr("From address"), address_);
    address_->setPlaceholderText(tr("e.g. %1").arg(QStringLiteral("10.2.0.31")));
    source_->setWordWrap(true);
    rows_->setColumnStretch(1, 1);
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(form);
    layout->addLayout(rows_);
    layout->addWidget(source_);
    for (QComboBox *choice : {login_, database_}) {
        choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        connect(choice, &QComboBox::currentIndexChanged, this, &AccessCheck::answer);
    }
    connect(address_, &QLineEdit::textChanged, this, &AccessCheck::answer);
    connect(&workspace.document, &ProjectDocument::changed, this, &AccessCheck::fillChoices);
    connect(&live, &LiveAccess::changed, this, &AccessCheck::fillChoices);
}

void AccessCheck::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    fillChoices();
}

void AccessCheck::fillChoices()
{
    if (!isVisible())
        return;
    QMap<QString, LoginState> logins =
        effectiveAccess(workspace_, live_).report.logins.value_or(QMap<QString, LoginState>());
    logins.removeIf([](const auto &login) { return !login.value().canLogIn; });
    replaceChoices(*login_, logins.keys());
    QStringList databases;
    for (const Database &database : workspace_.document.project().postgres.databases)
        databases << database.name;
    replaceChoices(*database_, databases << QStringLiteral("postgres"));
    answer();
}

void AccessCheck::answer()
{
    const LiveAccess::Reading access = effectiveAccess(workspace_, live_);
    const std::optional<QHostAddress> address = parseIpAddress(address_->text().trimmed());
    answers_ = address ? answerReach(workspace_.document.project(), access.facts, access.report,
                                     {login_->currentText(), database_->currentText(), *address})
                       : std::vector<PortAnswer>();
    source_->setText(!address                 ? tr("Enter the IP address of a client.")
                     : !access.when.isValid() ? tr("As the project would set it.")
                     : access.report.clientNetworks
                         ? tr("As the cluster is now, without changes that are not deployed.")
                         : tr("As the cluster is now, but with the client networks of the project."));
    while (QLayoutItem *item = rows_->takeAt(0)) {
        delete item->widget();
        delete item;
    }
    const QMap<QString, QString> paths{{QStringLiteral("postgres"), tr("members")},
                                       {QStringLiteral("haproxy"), QStringLiteral("HAProxy")},
                                       {QStringLiteral("pooler"), tr("pooler")}};
    int row = 0;
    for (auto first = answers_.begin(); first != answers_.end();) {
        const PortAnswer &one = *first;
        QStringList ports;
        for (; first != answers_.end() && first->path == one.path; ++first)
            ports << QString::number(first->port);
        const bool isYes = one.verdict == PortAnswer::Verdict::Yes;
        const bool isNo = one.verdict == PortAnswer::Verdict::No;
        rows_->addWidget(new StateIcon(isYes ? State::Ok : isNo ? State::Off : State::Unknown), row, 0);
        rows_->addWidget(boldLabel((isYes  ? tr("%1 (%2): yes")
                                    : isNo ? tr("%1 (%2): no")
                                           : tr("%1 (%2): unknown"))
                                       .arg(ports.join(QStringLiteral(", ")), paths.value(one.path))),
                         row++, 1);
        rows_->addWidget(textLabel(breakable(one.reason)), row++, 1);
    }
}

} // namespace howdah::ui
