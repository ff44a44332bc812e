#pragma once

#include "ui/start/project_model.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;
class QTableView;
class QVBoxLayout;

namespace howdah::ui {

class FreshSwitch;
class ProjectPreview;
class StartActions;

/// The first page: how all clusters are; come back to one, or begin a new one.
class StartPage final : public QWidget {
    Q_OBJECT

public:
    explicit StartPage(RecentProjects &recent, QWidget *parent = nullptr);

    /// "Check all now" is at this project, or done with it; what was found comes through RecentProjects.
    void setChecking(const QString &path, bool checking) { model_->setChecking(path, checking); }
    void setLabVisible(bool visible);
    /// Only the table, for a window that has a project: its File menu creates others.
    void setTableOnly(bool isTableOnly);

Q_SIGNALS:
    void newRequested();
    void openRequested(const QString &path);
    void openReadOnlyRequested(const QString &path);
    void resumeRequested(const QString &path);      ///< open it, and offer to resume its interrupted run
    void openFileRequested();                       ///< a file is to be chosen
    void importRequested(const QStringList &files); ///< hosts.cfg and vars.yml where they were dropped, else none
    void connectRequested();
    void takeOverRequested();
    void tryRequested();
    void kitRequested();
    void checkRequested(const QStringList &paths);
    void stopCheckRequested();
    void refreshRequested(); ///< by the clock, not by a person
    void locateRequested(
        const QString &path); ///< the file of this entry is to be looked for; then RecentProjects::relocate()

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void setUpTable();
    [[nodiscard]] QWidget *makeList();
    [[nodiscard]] QWidget *makeEmpty() const;
    void connectList();
    [[nodiscard]] QString chosen() const;
    void choose(const QString &path);
    void open(const QModelIndex &index);
    void remove(const QString &path);
    void undoRemove();
    void showMenu(const QPoint &globalPosition);
    void follow();
    void showPreview();
    void fitPreview();
    void checkAll();

    RecentProjects &recent_;
    ProjectModel *model_;
    ProjectFilter *filter_;
    StartActions *actions_;
    QLineEdit *field_;
    QPushButton *check_;
    FreshSwitch *fresh_;
    QTableView *list_;
    QWidget *empty_;
    QLabel *nothingFound_;
    ProjectPreview *preview_;
    QWidget *previewColumn_;
    QLabel *note_;
    QPushButton *undo_;
    QPushButton *open_;
    QPushButton *resume_;
    QTimer undoTime_;
    std::optional<std::pair<RecentProject, int>> removed_;
    QString chosenPath_;
};

} // namespace howdah::ui
