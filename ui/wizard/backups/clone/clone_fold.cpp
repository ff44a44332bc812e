#include "ui/wizard/backups/clone/clone_fold.h"

#include "core/project/repositories.h"
#include "core/project/target/recovery_target.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/forms/form_page.h"
#include "ui/widgets/text.h"
#include "ui/wizard/backups/backups_page.h"
#include "ui/wizard/backups/clone/clone_dialog.h"

#include <QCheckBox>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

QString cloneSourceText(const CloneSource &source)
{
    if (source == CloneSource())
        return CloneDialog::tr("A new cluster can start with the data of another cluster, restored from its backups.");
    const RecoveryTarget &target = source.target;
    return CloneDialog::tr("Source: cluster %1, %2. Recovery target: %3. Only the first deployment uses the source.")
        .arg(source.cluster, locationText(source.repository),
             describe(parseRecoveryTarget(target.kind, target.value).value_or(target)));
}

} // namespace

void addCloneFold(FormPage &page, Workspace &workspace)
{
    QLabel *text = textLabel();
    auto *choose = new QPushButton(CloneDialog::tr("Choose the source…"));
    auto *remove = new QPushButton(CloneDialog::tr("Remove the source"));
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(choose);
    buttons->addWidget(remove);
    buttons->addStretch(1);
    auto *content = new QWidget;
    auto *layout = new QVBoxLayout(content);
    layout->setContentsMargins(8, 0, 0, 0);
    layout->addWidget(text);
    auto *isolated = new QCheckBox(CloneDialog::tr("Keep scheduled jobs and foreign servers disabled"));
    labelField(QStringLiteral("backup.source.isolated"), isolated->text(), BackupsPage::tr("Backup storage"));
    layout->addWidget(isolated);
    layout->addLayout(buttons);

    Form *form = page.addForm({});
    auto *fold = new Fold(CloneDialog::tr("Start with the data of another cluster"), content);
    auto *field = new QWidget;
    auto *rows = new QVBoxLayout(field);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->addWidget(fold, 0, Qt::AlignLeft);
    rows->addWidget(content);
    field->setFocusProxy(fold);
    form->addWideField(QStringLiteral("backup.source"), field);
    QObject::connect(form, &Form::attentionNeeded, fold, [fold] { fold->setChecked(true); });

    QObject::connect(choose, &QPushButton::clicked, content,
                     [&workspace, content] { (new CloneDialog(workspace, content))->open(); });
    QObject::connect(remove, &QPushButton::clicked, content, [&workspace, choose] {
        choose->setFocus();
        workspace.document.edit(CloneDialog::tr("Remove the source"), {},
                                [](Project &project) { project.backup.source = {}; });
    });
    QObject::connect(isolated, &QCheckBox::toggled, content, [&workspace](bool isOn) {
        workspace.document.edit(CloneDialog::tr("Change the isolation of the clone"), {},
                                [isOn](Project &project) { project.backup.source.isIsolated = isOn; });
    });
    const auto follow = [&workspace, text, isolated, remove] {
        const CloneSource &source = workspace.document.project().backup.source;
        text->setText(breakable(cloneSourceText(source)));
        const QSignalBlocker blocker(isolated);
        isolated->setChecked(source.isIsolated);
        isolated->setVisible(source != CloneSource());
        remove->setVisible(source != CloneSource());
    };
    QObject::connect(&workspace.document, &ProjectDocument::changed, content, follow);
    follow();
}

} // namespace howdah::ui
