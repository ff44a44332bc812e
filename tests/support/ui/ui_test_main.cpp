#include "ui/theme/appearance.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QDir>
#include <QSettings>
#include <QTemporaryDir>

namespace {

QtMessageHandler printMessage = nullptr;

/// The platform without a display says for every window that it has no window manager: that would hide what a failed test says.
void printWhatMatters(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    if (!text.endsWith(QLatin1String("does not support propagateSizeHints()")))
        printMessage(type, context, text);
}

/// The app remembers choices by project ID, such as read-only mode, and most tests use the same project.
class StateCleaner final : public testing::EmptyTestEventListener {
public:
    explicit StateCleaner(QString folder) : folder_(std::move(folder)) {}

    void OnTestEnd(const testing::TestInfo & /*test*/) override
    {
        QSettings().clear();
        QDir(folder_).removeRecursively();
        QDir().mkpath(folder_);
    }

private:
    QString folder_;
};

} // namespace

int main(int argc, char **argv)
{
    printMessage = qInstallMessageHandler(printWhatMatters);
    // Settings of a test meet neither those of the person who runs it nor those of a test program beside this one.
    const QTemporaryDir own;
    for (const char *name : {"XDG_CONFIG_HOME", "XDG_DATA_HOME"})
        qputenv(name, own.path().toUtf8());
    qputenv("TZ", "UTC"); // times are shown in the zone of the process, and tests name them
    const QApplication application(argc, argv);
    QCoreApplication::setOrganizationName(QStringLiteral("howdah-test"));
    QCoreApplication::setApplicationName(QStringLiteral("howdah-test"));
    howdah::ui::applyTheme(howdah::ui::ThemeChoice::Light);
    testing::InitGoogleTest(&argc, argv);
    testing::UnitTest::GetInstance()->listeners().Append(new StateCleaner(own.path()));
    return RUN_ALL_TESTS();
}
