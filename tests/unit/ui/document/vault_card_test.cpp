#include "ui/document/secrets/vault_card.h"

#include "core/secrets/memory_secret_store.h"
#include "core/secrets/sealed_secret_store.h"
#include "tests/support/ui/samples.h"

#include <gtest/gtest.h>

#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

namespace howdah::test {
namespace {

using ui::SecretVault;
using ui::VaultCard;

/// A keychain that somebody has locked.
class LockedStore final : public SecretStore {
public:
    [[nodiscard]] QString name() const override { return QStringLiteral("keychain"); }
    Result<Secrets> load(const QString &) override
    {
        if (locked)
            return fail(ErrorKind::Io, QStringLiteral("Could not access the keychain: it is locked."));
        return Secrets{{QStringLiteral("a"), Secret(QStringLiteral("1"))}};
    }
    Result<> store(const QString &, const Secrets &) override { return {}; }
    std::atomic<bool> locked = true;
};

class VaultCardTest : public testing::Test {
protected:
    std::shared_ptr<SealedSecretStore> sealed() const
    {
        return std::make_shared<SealedSecretStore>(path_, SealCost::leastForTests());
    }
    void sealWith(const char *passphrase) const
    {
        const auto store = sealed();
        store->setPassphrase(Secret(QByteArray(passphrase)));
        ASSERT_TRUE(store->store({}, {{QStringLiteral("a"), Secret(QStringLiteral("1"))}}));
    }
    void open(const std::shared_ptr<SecretStore> &store)
    {
        page_.show();
        vault_.setStore(store);
        vault_.open(QStringLiteral("4711"));
        settle();
    }
    void settle()
    {
        ASSERT_TRUE(waitUntil([this] { return vault_.status() != SecretVault::Status::Busy; }));
    }
    [[nodiscard]] QPushButton *button(const QString &text) const
    {
        for (QPushButton *button : card_->findChildren<QPushButton *>()) {
            if (button->text().remove(QLatin1Char('&')) == text)
                return button;
        }
        return nullptr;
    }
    [[nodiscard]] QLineEdit *field(int index) const { return card_->findChildren<QLineEdit *>().at(index); }

    QTemporaryDir folder_;
    const QString path_ = folder_.filePath(QStringLiteral("prod.sealed"));
    SecretVault vault_;
    QWidget page_;
    VaultCard *card_ = new VaultCard(vault_, {}, &page_);
};

// howdahctl deploys a new project while the window has it open: its secrets are on the hosts, and nowhere else but in the store.
TEST_F(VaultCardTest, WhatAnotherProgramHasStoredStays)
{
    const auto secret = [](const char *text) { return Secret(QByteArray(text)); };
    const auto store = std::make_shared<MemorySecretStore>();
    open(store);
    ASSERT_TRUE(store->store("4711", {{"password", secret("theirs")}, {"tls/ca-key", secret("key")}}));

    vault_.complete({{"password", secret("ours")}, {"new", secret("made")}});
    settle();
    const Secrets expected{{"password", secret("theirs")}, {"tls/ca-key", secret("key")}, {"new", secret("made")}};
    EXPECT_EQ(*store->load("4711"), expected);
    EXPECT_EQ(vault_.secrets(), expected);
    EXPECT_FALSE(vault_.agreesWith({{"password", secret("ours")}})) << "a plan with that one must not run";
    EXPECT_TRUE(vault_.agreesWith(expected));

    vault_.set("password", secret("entered"));
    settle();
    EXPECT_EQ(store->load("4711")->value("password"), secret("entered"));
    EXPECT_EQ(store->load("4711")->value("tls/ca-key"), secret("key"));
}

TEST_F(VaultCardTest, AKeychainThatLocksItselfLaterTakesNothingAway)
{
    const auto store = std::make_shared<LockedStore>();
    store->locked = false;
    open(store);
    store->locked = true;
    vault_.open(QStringLiteral("4711"));
    settle();
    EXPECT_EQ(vault_.status(), SecretVault::Status::Open);
    EXPECT_TRUE(vault_.has("a"));
}

TEST_F(VaultCardTest, AStoreThatWasEmptiedIsFilledAgain)
{
    const auto store = std::make_shared<MemorySecretStore>();
    ASSERT_TRUE(store->store("4711", {{"tls/ca-key", Secret(QByteArray("key"))}}));
    open(store);
    ASSERT_TRUE(store->store("4711", {}));
    vault_.set("password", Secret(QByteArray("entered")));
    settle();
    EXPECT_EQ(store->load("4711")->size(), 2);
    EXPECT_TRUE(vault_.has("tls/ca-key"));
}

TEST_F(VaultCardTest, AsksNothingBeforeSomethingIsStored)
{
    open(sealed());
    EXPECT_EQ(vault_.status(), SecretVault::Status::Open);
    EXPECT_FALSE(card_->isVisible());
}

TEST_F(VaultCardTest, OpensWithTheRightPassphrase)
{
    sealWith("right horse");
    open(sealed());
    ASSERT_TRUE(card_->isVisible());
    EXPECT_FALSE(button("Unlock")->isEnabled());
    QTest::keyClicks(field(0), "right horse");
    QTest::keyClick(field(0), Qt::Key_Return);
    EXPECT_TRUE(field(0)->text().isEmpty()) << "the passphrase does not stay in the field";
    settle();
    EXPECT_TRUE(vault_.has("a"));
    EXPECT_FALSE(card_->isVisible());
}

TEST_F(VaultCardTest, AWrongPassphraseIsSaidAndAskedAgain)
{
    sealWith("right horse");
    open(sealed());
    QTest::keyClicks(field(0), "wrong horse");
    QTest::mouseClick(button("Unlock"), Qt::LeftButton);
    settle();
    ASSERT_TRUE(card_->isVisible());
    ASSERT_NE(button("Try again"), nullptr);
    QTest::keyClicks(field(0), "right horse");
    QTest::mouseClick(button("Try again"), Qt::LeftButton);
    settle();
    EXPECT_TRUE(vault_.has("a"));
}

TEST_F(VaultCardTest, GoingOnWithoutSecretsHidesItAndLosesNothing)
{
    sealWith("right horse");
    open(sealed());
    QTest::mouseClick(button("Continue without secrets"), Qt::LeftButton);
    EXPECT_FALSE(card_->isVisible());
    EXPECT_TRUE(vault_.isGoneWithout());
    vault_.unlock(Secret(QStringLiteral("right horse")));
    settle();
    EXPECT_TRUE(vault_.has("a"));
}

TEST_F(VaultCardTest, ANewPassphraseIsTypedTwice)
{
    open(sealed());
    vault_.set("a", Secret(QStringLiteral("1")));
    settle();
    ASSERT_TRUE(card_->isVisible());
    QTest::keyClicks(field(0), "short");
    QTest::keyClicks(field(1), "short");
    EXPECT_FALSE(button("Encrypt secrets")->isEnabled());
    field(0)->clear();
    field(1)->clear();
    QTest::keyClicks(field(0), "right horse");
    QTest::keyClicks(field(1), "right house");
    EXPECT_FALSE(button("Encrypt secrets")->isEnabled());
    field(1)->clear();
    QTest::keyClicks(field(1), "right horse");
    QTest::keyClick(field(1), Qt::Key_Return);
    settle();
    EXPECT_FALSE(card_->isVisible());
    const auto again = sealed();
    again->setPassphrase(Secret(QStringLiteral("right horse")));
    EXPECT_EQ(again->load(QStringLiteral("4711")).value().size(), 1);
}

// Leaving the field of another secret stores that secret, just as the passphrase field gets the focus.
TEST_F(VaultCardTest, ThePassphraseKeepsFocusAndTextWhileAnotherSecretIsStored)
{
    open(sealed());
    vault_.set("a", Secret(QStringLiteral("1")));
    settle();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page_));
    field(0)->setFocus();
    vault_.set("b", Secret(QStringLiteral("2")));
    ASSERT_EQ(vault_.status(), SecretVault::Status::Busy);
    QTest::keyClicks(field(0), "right horse");
    settle();
    EXPECT_TRUE(field(0)->hasFocus());
    EXPECT_EQ(field(0)->text(), "right horse");

    QTest::keyClicks(field(1), "right horse");
    vault_.set("c", Secret(QStringLiteral("3")));
    QTest::keyClick(field(1), Qt::Key_Return);
    EXPECT_TRUE(waitUntil([this] { return vault_.status() == SecretVault::Status::Open; })) << "Enter is not lost";
}

TEST_F(VaultCardTest, DoesNotAppearInTheMiddleOfAClick)
{
    open(sealed());
    QTest::mousePress(page_.windowHandle(), Qt::LeftButton);
    vault_.set("a", Secret(QStringLiteral("1")));
    settle();
    EXPECT_FALSE(card_->isVisible());
    QTest::mouseRelease(page_.windowHandle(), Qt::LeftButton);
    EXPECT_TRUE(waitUntil([this] { return card_->isVisible(); }));
}

TEST_F(VaultCardTest, ALockedKeychainIsTriedAgain)
{
    const auto store = std::make_shared<LockedStore>();
    open(store);
    ASSERT_TRUE(card_->isVisible());
    EXPECT_FALSE(field(0)->isVisible());
    store->locked = false;
    QTest::mouseClick(button("Try again"), Qt::LeftButton);
    settle();
    EXPECT_FALSE(card_->isVisible());
    EXPECT_TRUE(vault_.has("a"));
}

TEST_F(VaultCardTest, AnotherStoreMeanwhileIsNotMixedUp)
{
    sealWith("right horse");
    page_.show();
    vault_.setStore(std::make_shared<LockedStore>());
    vault_.open(QStringLiteral("4711"));
    vault_.setStore(sealed());
    vault_.open(QStringLiteral("4711"));
    ASSERT_TRUE(waitUntil([this] { return card_->isVisible(); }));
    EXPECT_NE(button("Unlock"), nullptr);
}

TEST(NewProject, LeavesTheKeychainAloneUntilThereIsASecret)
{
    const auto keychain = std::make_shared<LockedStore>();
    ui::Access access = noAccess();
    access.secrets = keychain;
    ui::Workspace workspace(access);
    workspace.reset(newProject(), {}, false);
    EXPECT_EQ(workspace.vault.status(), SecretVault::Status::Open) << "neither Busy nor Refused: nobody was asked";

    workspace.vault.set("key", Secret(QStringLiteral("typed")));
    ASSERT_TRUE(waitUntil([&] { return workspace.vault.status() == SecretVault::Status::Refused; }));
    keychain->locked = false;
    workspace.vault.retry();
    ASSERT_TRUE(waitUntil([&] { return workspace.vault.status() == SecretVault::Status::Open; }));
    EXPECT_TRUE(workspace.vault.has("key"));
}

} // namespace
} // namespace howdah::test
