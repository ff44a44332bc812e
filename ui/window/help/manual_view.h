#pragma once

#include <QTextBrowser>

namespace howdah::ui {

/// One page of the manual. Its source is qrc:/help/NAME.md in every language, so links do not depend on which pages are translated.
class ManualView final : public QTextBrowser {
    Q_OBJECT

public:
    explicit ManualView(QWidget *parent = nullptr);

    /// "alerts.md#no-leader", "hosts.md" or "hosts". An unknown page shows the index, an unknown heading the top of the page.
    void showTopic(const QString &topic);
    [[nodiscard]] const QString &page() const
    {
        return page_;
    } ///< "hosts"; unlike source(), current during sourceChanged()

    QVariant loadResource(int type, const QUrl &name) override;

protected:
    void doSetSource(const QUrl &name, QTextDocument::ResourceType type) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void formatPage(const QUrl &url);
    void scalePictures();

    QString page_;
};

} // namespace howdah::ui
