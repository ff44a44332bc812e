#pragma once

#include "ui/widgets/card.h"
#include "ui/widgets/state.h"

#include <vector>

#include <QSet>

namespace howdah::ui {

/// One consequence of the settings, in words.
struct Meaning {
    QString title;
    QString text;
    std::optional<State> state{}; ///< its picture before the title, where it is good or bad
    bool isShown = false;         ///< for what concerns a loss of data
    bool operator==(const Meaning &) const = default;
};

/// The card at the right of a form: what its settings mean. Only the title of a meaning is shown until it is opened, unless
/// it has a state or `isShown`.
class MeaningCard final : public QWidget {
    Q_OBJECT

public:
    explicit MeaningCard(const QString &title, QWidget *parent = nullptr);

    void setMeanings(const std::vector<Meaning> &meanings);
    [[nodiscard]] const std::vector<Meaning> &meanings() const { return meanings_; }

private:
    Card *card_;
    QWidget *list_ = nullptr;
    std::vector<Meaning> meanings_;
    QSet<QString> opened_; ///< titles
};

} // namespace howdah::ui
