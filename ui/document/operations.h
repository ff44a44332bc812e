#pragma once

#include <QObject>
#include <QStringList>

namespace howdah::ui {

/// What is being asked of the cluster at this moment, by title.
class Operations final : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    [[nodiscard]] const QStringList &titles() const { return titles_; }
    void add(const QString &title)
    {
        titles_ << title;
        Q_EMIT changed();
    }
    void remove(const QString &title)
    {
        if (!titles_.removeOne(title))
            return;
        Q_EMIT changed();
        if (titles_.isEmpty())
            Q_EMIT ended();
    }
    /// Asks all of them to end at their next good place.
    void requestStop() { Q_EMIT stopRequested(); }

Q_SIGNALS:
    void changed();
    void stopRequested();
    void ended(); ///< nothing is under way any more

private:
    QStringList titles_;
};

} // namespace howdah::ui
