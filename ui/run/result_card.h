#pragma once

#include "core/workflow/snippet.h"
#include "ui/run/proof_list.h"
#include "ui/theme/tokens.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace howdah::ui {

class Fold;

/// How a run ended. The outcome and the next actions come first, and the checks that passed are folded.
class ResultCard final : public QFrame {
    Q_OBJECT

public:
    explicit ResultCard(QWidget *parent = nullptr);

    void setResult(Tone tone, const QString &headline, const QString &detail, const std::vector<ProofLine> &lines);
    /// Beside the detail. setResult() removes them.
    void addSnippets(const std::vector<Snippet> &snippets);
    QPushButton *addButton(const QString &text);
    void clearButtons();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Tone tone_ = Tone::Ok;
    QLabel *headline_;
    QLabel *detail_;
    QWidget *snippets_;
    QWidget *open_;   ///< the checks that need attention
    QWidget *passed_; ///< the other checks
    Fold *fold_;
    QLayout *buttons_;
};

} // namespace howdah::ui
