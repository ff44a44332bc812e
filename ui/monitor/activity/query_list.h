#pragma once

#include "core/cluster/activity/top_queries.h"

#include <QTreeWidget>

namespace howdah::ui {

/// The queries that took most of a server's time.
class QueryList final : public QTreeWidget {
    Q_OBJECT

public:
    explicit QueryList(QWidget *parent = nullptr);

    void setQueries(const std::vector<KnownQuery> &queries, bool compares = false);
};

} // namespace howdah::ui
