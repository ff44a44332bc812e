#include "ui/window/settings_dialog.h"

#include "ui/widgets/text.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

QComboBox *comboOf(const std::vector<std::pair<QString, QVariant>> &choices, const QVariant &current)
{
    auto *combo = new QComboBox;
    for (const auto &[text, value] : choices)
        combo->addItem(text, value);
    combo->setCurrentIndex(std::max(0, combo->findData(current)));
    return combo;
}

} // namespace

SettingsDialog::SettingsDialog(QWidget *parent)
    : QDialog(parent),
      before_(Preferences::stored()),
      // Languages call themselves by their own names: whoever is in the wrong one finds the way back.
      language_(comboOf({{tr("System default"), QString()},
                         {QStringLiteral("Deutsch"), QStringLiteral("de")},
                         {QStringLiteral("English"), QStringLiteral("en")}},
                        before_.language)),
      textSize_(comboOf({{tr("%1 %").arg(90), 90},
                         {tr("%1 % (system default)").arg(100), 100},
                         {tr("%1 %").arg(110), 110},
                         {tr("%1 %").arg(125), 125},
                         {tr("%1 %").arg(150), 150}},
                        before_.textSize)),
      theme_(comboOf({{tr("System default"), static_cast<int>(ThemeChoice::System)},
                      {tr("Light"), static_cast<int>(ThemeChoice::Light)},
                      {tr("Dark"), static_cast<int>(ThemeChoice::Dark)}},
                     static_cast<int>(before_.theme))),
      times_(comboOf({{tr("Local time"), false}, {tr("UTC"), true}}, before_.utc)),
      notifications_(new QCheckBox(tr("Notify me of &problems and finished operations while in the background")))
{
    setProperty("helpTopic", QStringLiteral("index.md"));
    setWindowTitle(tr("Settings"));
    setAttribute(Qt::WA_DeleteOnClose);
    notifications_->setChecked(before_.notifications);
    auto *form = new QFormLayout;
    form->setVerticalSpacing(10);
    form->addRow(tr("&Theme"), theme_);
    form->addRow(tr("&Language"), language_);
    form->addRow(tr("Text &size"), textSize_);
    form->addRow(tr("T&ime zone"), times_);
    form->addRow(tr("Desktop"), notifications_);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    connect(buttons, &QDialogButtonBox::accepted, this, &SettingsDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &SettingsDialog::reject);
    QLabel *note =
        mutedLabel(tr("Changes to the language, text size and time zone take effect after you restart Howdah."));
    note->setWordWrap(true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(14);
    layout->addLayout(form);
    layout->addWidget(note);
    layout->addWidget(buttons);
}

Preferences SettingsDialog::chosen() const
{
    return {language_->currentData().toString(), textSize_->currentData().toInt(),
            static_cast<ThemeChoice>(theme_->currentData().toInt()), notifications_->isChecked(),
            times_->currentData().toBool()};
}

void SettingsDialog::accept()
{
    if (const Preferences now = chosen(); now != before_) {
        now.store();
        Q_EMIT changed();
    }
    QDialog::accept();
}

} // namespace howdah::ui
