#include "ui/document/questions/question_stack.h"

#include "tests/unit/ui/wizard_hosts/situations.h"
#include "ui/document/questions/host_key_card.h"
#include "ui/document/questions/secret_card.h"
#include "ui/wizard/hosts/details/changed_key_card.h"
#include "ui/wizard/hosts/host_table.h"
#include "ui/wizard/hosts/hosts_page.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QTest>

namespace howdah::test {
namespace {

using namespace ui;

struct QuestionsTest : testing::Test {
    std::unique_ptr<Workspace> workspace = workspaceFor(sampleProject());
    std::unique_ptr<HostsPage> page = std::make_unique<HostsPage>(*workspace);
    AskedQuestions questions{*workspace};
    QuestionStack *stack = page->findChild<QuestionStack *>();
    ChangedKeyCard *changedKey = page->findChild<ChangedKeyCard *>();

    QuestionsTest()
    {
        page->resize(1200, 780);
        page->show();
        page->activateWindow();
        static_cast<void>(QTest::qWaitForWindowActive(page.get()));
    }
    template <typename T> [[nodiscard]] T *child(const char *name) const
    {
        return page->findChild<T *>(QLatin1String(name));
    }
    void askHostKey()
    {
        questions.hostKey("pg3", "pg3.example.net");
        ASSERT_TRUE(waitUntil([&] { return stack->isVisible(); }));
    }
    void paste(const QString &text) const
    {
        child<QPushButton>("compare")->click();
        auto *field = child<QLineEdit>("pasted");
        field->setText(text);
        QTest::keyClick(field, Qt::Key_Return);
    }
};

TEST_F(QuestionsTest, TheSurestWayHasTheFocus)
{
    askHostKey();
    EXPECT_EQ(child<QLineEdit>("fingerprint")->text(), sampleFingerprint);
    EXPECT_EQ(QApplication::focusWidget(), child<QPushButton>("compare"));
}

TEST_F(QuestionsTest, TrustingAnswersTheWorker)
{
    askHostKey();
    child<QPushButton>("trust")->click();
    EXPECT_EQ(questions.trusted(0), true);
    EXPECT_TRUE(waitUntil([&] { return !stack->isVisible(); }));
}

TEST_F(QuestionsTest, SeveralKeysAreTrustedTogetherOnlyIfTheyWereShown)
{
    askHostKey();
    auto *all = child<QPushButton>("trustAll");
    EXPECT_FALSE(all->isVisible());
    questions.hostKey("pg1", "pg1.example.net");
    ASSERT_TRUE(waitUntil([&] { return all->isVisible() && all->isEnabled(); }));
    for (const char *host : {"pg2", "pg4", "pg5", "lb1"})
        questions.hostKey(host, host);
    ASSERT_TRUE(waitUntil([&] { return all->text().contains("5"); }));
    EXPECT_FALSE(all->isEnabled()) << "the list has just changed";
    ASSERT_TRUE(waitUntil([&] { return all->isEnabled(); }));
    all->click();
    for (std::size_t i = 0; i < 5; ++i)
        EXPECT_EQ(questions.trusted(i), true);
    EXPECT_TRUE(waitUntil([&] { return stack->host() == "lb1"; }));
    EXPECT_EQ(workspace->interaction->questions().size(), 1U);
}

TEST_F(QuestionsTest, LeavingOutIsNoAlarm)
{
    askHostKey();
    child<QPushButton>("leaveOut")->click();
    EXPECT_EQ(questions.trusted(0), false);
    failOne(*workspace, "pg3", {ErrorKind::HostKey, "The host key of pg3 is unknown and was not accepted", {}, {}});
    QTest::qWait(10);
    EXPECT_FALSE(changedKey->isVisible());
}

TEST_F(QuestionsTest, StoppingTheCheckIsNoAlarm)
{
    askHostKey();
    workspace->interaction->refuseAll();
    EXPECT_EQ(questions.trusted(0), false);
    failOne(*workspace, "pg3", {ErrorKind::HostKey, "The host key of pg3 is unknown and was not accepted", {}, {}});
    QTest::qWait(10);
    EXPECT_FALSE(changedKey->isVisible());
}

TEST_F(QuestionsTest, EnterPressesTheFocusedButton)
{
    askHostKey();
    QTest::keyClick(child<QPushButton>("compare"), Qt::Key_Return);
    EXPECT_EQ(QApplication::focusWidget(), child<QLineEdit>("pasted"));
}

TEST_F(QuestionsTest, TheLastAnswerGivesTheFocusToTheCheckButton)
{
    askHostKey();
    QTest::keyClick(child<QPushButton>("trust"), Qt::Key_Space);
    EXPECT_TRUE(waitUntil([&] { return !stack->isVisible(); }));
    EXPECT_EQ(QApplication::focusWidget(), child<QPushButton>("check"));
}

TEST_F(QuestionsTest, TheSameFingerprintIsTrusted)
{
    askHostKey();
    paste(QStringLiteral("256 %1 root@pg3 (ED25519)").arg(sampleFingerprint));
    EXPECT_EQ(questions.trusted(0), true);
}

TEST_F(QuestionsTest, AnotherFingerprintIsAProblemAndNoAnswer)
{
    askHostKey();
    paste(QString(sampleFingerprint).replace("rT3", "rT4"));
    const auto *verdict = child<QLabel>("verdict");
    EXPECT_TRUE(verdict->isVisible());
    EXPECT_TRUE(verdict->text().contains("do not match"));
    EXPECT_EQ(workspace->interaction->questions().size(), 1U);
}

TEST_F(QuestionsTest, SomethingElseIsSaidToBeNoFingerprint)
{
    askHostKey();
    paste("yes");
    EXPECT_TRUE(child<QLabel>("verdict")->text().contains("not a SHA256"));
    EXPECT_EQ(workspace->interaction->questions().size(), 1U);
}

TEST_F(QuestionsTest, ASecondQuestionDoesNotWipeWhatIsBeingPasted)
{
    askHostKey();
    child<QPushButton>("compare")->click();
    QTest::keyClicks(child<QLineEdit>("pasted"), "SHA256:half");
    questions.secret("pg1", "sudo password for deploy");
    QTest::qWait(10);
    EXPECT_EQ(child<QLineEdit>("pasted")->text(), "SHA256:half");
}

TEST_F(QuestionsTest, SecretsAreDotsAndGoToTheWorkerAlone)
{
    questions.secret("pg1", "sudo password for deploy");
    ASSERT_TRUE(waitUntil([&] { return stack->isVisible(); }));
    auto *field = child<QLineEdit>("secret");
    EXPECT_EQ(field->echoMode(), QLineEdit::Password);
    EXPECT_EQ(QApplication::focusWidget(), field);
    EXPECT_FALSE(child<QPushButton>("give")->isEnabled());
    QTest::keyClicks(field, "tr0ub4dor");
    QTest::keyClick(field, Qt::Key_Return);
    EXPECT_EQ(questions.given(0), Secret(QByteArray("tr0ub4dor")));
    EXPECT_TRUE(field->text().isEmpty());
}

TEST_F(QuestionsTest, ASecretNeedNotBeGiven)
{
    questions.secret("pg1", "passphrase for ~/.ssh/id_ed25519");
    ASSERT_TRUE(waitUntil([&] { return stack->isVisible(); }));
    child<QPushButton>("refuse")->click();
    EXPECT_EQ(questions.given(0), std::nullopt);
}

TEST(AnotherUser, EndsTheCheckBlamesNoHostAndOpensTheForm)
{
    std::shared_ptr<WindowInteraction> person;
    Access access = noAccess();
    access.connect = [&](const HostAddress &host, const std::stop_token &stop) -> Result<std::unique_ptr<Transport>> {
        static_cast<void>(person->askSecret({host.name, "password for root"}, stop));
        return fail(stop.stop_requested() ? ErrorKind::Cancelled : ErrorKind::Auth, "login failed");
    };
    Workspace workspace(access);
    person = workspace.interaction;
    furnish(workspace, sampleProject());
    HostsPage page(workspace);
    page.show();
    page.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));
    page.toggleCheck();
    ASSERT_TRUE(
        waitUntil([&] { return person->questions().size() > 1 && page.findChild<SecretCard *>()->isVisible(); }));

    page.findChild<QPushButton *>("otherAccess")->click();
    ASSERT_TRUE(
        waitUntil([&] { return !workspace.check.isRunning() && !page.findChild<QuestionStack *>()->isVisible(); }));
    auto *user = page.findChild<QLineEdit *>("ssh.user");
    ASSERT_NE(user, nullptr);
    EXPECT_EQ(QApplication::focusWidget(), user);
    for (const Host &host : workspace.document.project().hosts) {
        const std::optional<Error> error = workspace.knowledge.answer(host.name).error;
        EXPECT_TRUE(!error || error->kind == ErrorKind::Cancelled) << host.name.toStdString();
    }
}

TEST_F(QuestionsTest, TheyComeOneAfterAnother)
{
    askHostKey();
    questions.secret("pg1", "sudo password for deploy");
    child<QPushButton>("trust")->click();
    EXPECT_EQ(questions.trusted(0), true);
    EXPECT_TRUE(waitUntil([&] { return page->findChild<SecretCard *>()->isVisible(); }));
    EXPECT_FALSE(page->findChild<HostKeyCard *>()->isVisible());
}

TEST_F(QuestionsTest, AChangedKeyCannotBeAccepted)
{
    failOne(*workspace, "pg3",
            {ErrorKind::KeyChanged, "The host key of pg3 does not match", "Compare it on the console.", {}});
    ASSERT_TRUE(changedKey->isVisible());
    for (const QPushButton *button : changedKey->findChildren<QPushButton *>()) {
        const bool accepts = button->text().contains("rust") || button->text().contains("ccept");
        EXPECT_FALSE(button->isVisible() && accepts) << button->text().toStdString();
    }
    answerAll(*workspace);
    EXPECT_FALSE(changedKey->isVisible());
}

TEST_F(QuestionsTest, AQuestionTakesNoFocusFromTyping)
{
    page->findChild<HostTable *>()->focusAddress(0);
    const QPointer<QWidget> typing = QApplication::focusWidget();
    ASSERT_NE(qobject_cast<QLineEdit *>(typing), nullptr);
    askHostKey();
    EXPECT_EQ(QApplication::focusWidget(), typing);
}

TEST_F(QuestionsTest, TheTrustButtonStaysInPlaceAndADoubleClickTrustsOneKey)
{
    questions.hostKey("pg1", "a-much-longer-name.eu-central-1.compute.internal.example.net");
    questions.hostKey("pg2", "pg2");
    ASSERT_TRUE(waitUntil([&] { return stack->isVisible(); }));
    QTest::qWait(0);
    auto *trust = child<QPushButton>("trust");
    const QPoint place = trust->mapTo(page.get(), trust->rect().center());
    QTest::mouseClick(trust, Qt::LeftButton);
    EXPECT_EQ(questions.trusted(0), true);
    ASSERT_TRUE(waitUntil([&] { return stack->host() == "pg2"; }));
    answerMixed(*workspace);
    QTest::qWait(0);
    EXPECT_EQ(trust->mapTo(page.get(), trust->rect().center()), place);
    QMouseEvent second(QEvent::MouseButtonDblClick, trust->rect().center(), place, Qt::LeftButton, Qt::LeftButton,
                       Qt::NoModifier);
    QApplication::sendEvent(trust, &second);
    QTest::mouseRelease(trust, Qt::LeftButton);
    EXPECT_EQ(workspace->interaction->questions().size(), 1U);
    QTest::mouseClick(trust, Qt::LeftButton);
    EXPECT_EQ(questions.trusted(1), true);
}

TEST_F(QuestionsTest, APasswordPromptNamesTheRejectedKey)
{
    auto *card = page->findChild<SecretCard *>();
    card->ask({"pg1", "password for admin", "pg1 rejected the SSH key ~/.ssh/old for user admin."}, {});
    EXPECT_TRUE(card->findChild<QFrame *>()->accessibleName().startsWith("pg1 rejected the SSH key ~/.ssh/old"));
}

TEST_F(QuestionsTest, AnotherKeyLeadsToTheSettingThatTheHostUses)
{
    workspace->document.edit("x", {}, [](Project &project) {
        project.ssh.key = "~/.ssh/shared";
        project.hosts[1].ssh.key = "~/.ssh/own";
    });
    for (const auto &[host, key] : {std::pair{"pg1", "~/.ssh/shared"}, std::pair{"pg2", "~/.ssh/own"}}) {
        Q_EMIT stack->otherAccessWanted(host);
        const auto *field = qobject_cast<QLineEdit *>(QApplication::focusWidget());
        ASSERT_NE(field, nullptr);
        EXPECT_EQ(field->text(), key);
    }
}

} // namespace
} // namespace howdah::test
