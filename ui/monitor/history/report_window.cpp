#include "ui/monitor/history/report_window.h"

#include "ui/monitor/close_behind.h"
#include "ui/monitor/history/report_pdf.h"
#include "ui/widgets/save_file.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QPushButton>
#include <QTextBrowser>
#include <QVBoxLayout>

namespace howdah::ui {

ReportWindow::ReportWindow(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      project_(workspace.monitor.project()),
      period_(new QComboBox),
      page_(new QTextBrowser),
      status_(textLabel()),
      html_(new QPushButton(tr("Save as &HTML…"))),
      pdf_(new QPushButton(tr("Save as &PDF…")))
{
    setProperty("helpTopic", QStringLiteral("monitor.md"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Audit report: %1").arg(project_.cluster));
    resizeWithinScreen(*this, 860, 660);
    for (const int days : {30, 90, 365})
        period_->addItem(tr("Last %1 days").arg(days), days);
    period_->setCurrentIndex(1);
    period_->setAccessibleName(tr("Period"));
    page_->setAccessibleName(windowTitle());
    page_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // a table of the whole width is a pixel wider
    page_->setMinimumWidth(740);
    page_->document()->setDocumentMargin(20);
    auto *foot = new QHBoxLayout;
    foot->addWidget(period_);
    foot->addWidget(status_, 1);
    for (QPushButton *button : {html_, pdf_}) {
        button->setAutoDefault(false);
        foot->addWidget(button);
    }
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 12, 12, 12);
    layout->setSpacing(8);
    layout->addWidget(page_, 1);
    layout->addLayout(foot);
    connect(period_, &QComboBox::currentIndexChanged, this, &ReportWindow::look);
    connect(html_, &QPushButton::clicked, this, [this] { askToSave(Form::Html); });
    connect(pdf_, &QPushButton::clicked, this, [this] { askToSave(Form::Pdf); });
    for (QWidget *part : std::initializer_list<QWidget *>{period_, html_, pdf_})
        connect(&work_, &Background::runningChanged, part, &QWidget::setDisabled);
}

void ReportWindow::reject()
{
    work_.requestStop();
    closeBehind(work_, *this);
}

void ReportWindow::look()
{
    if (work_.isRunning())
        return;
    status_->setText(tr("Querying the hosts…"));
    work_.start(
        [project = project_, days = period_->currentData().toInt(), connect = workspace_.access().connect,
         knownHosts = workspace_.access().knownHostsFile](const std::stop_token &stop) {
            return auditReport(gatherEvidence(project, days, connect, knownHosts, stop));
        },
        [this](const AuditReport &report) { showReport(report); });
}

void ReportWindow::showReport(const AuditReport &report)
{
    report_ = report;
    page_->setHtml(reportHtml(report));
    status_->clear();
}

void ReportWindow::askToSave(Form form)
{
    const QLatin1String suffix(form == Form::Pdf ? "pdf" : "html");
    askWhereToSave(this, tr("Save report"),
                   QStringLiteral("%1-%2.%3").arg(project_.cluster, QDate::currentDate().toString(Qt::ISODate), suffix),
                   QStringLiteral("*.%1").arg(suffix), [this, form](const QString &path) { save(form, path); });
}

void ReportWindow::save(Form form, const QString &path)
{
    if (work_.isRunning())
        return;
    work_.start(
        [report = report_, form, path](const std::stop_token &) {
            return writeBytes(path, form == Form::Pdf ? reportPdf(report) : reportHtml(report).toUtf8());
        },
        [this, path](const QString &fault) {
            status_->setText(fault.isEmpty()
                                 ? tr("Saved %1").arg(breakable(path))
                                 : tr("Could not write %1: %2. Choose another location.").arg(breakable(path), fault));
        });
}

} // namespace howdah::ui
