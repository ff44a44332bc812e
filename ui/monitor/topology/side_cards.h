#pragma once

#include "ui/monitor/topology/cluster_picture.h"
#include "ui/monitor/topology/node_card.h"

namespace howdah::ui {

/// Those who use the cluster: where the lines begin.
class ClientsCard final : public NodeCard {
    Q_OBJECT

public:
    explicit ClientsCard(QWidget *parent = nullptr);

protected:
    [[nodiscard]] Frame frame(const Tokens &tokens) const override;
    void paintInside(QPainter &painter, const Tokens &tokens) override;
};

/// The backup repository.
class RepositoryCard final : public NodeCard {
    Q_OBJECT

public:
    explicit RepositoryCard(QWidget *parent = nullptr) : NodeCard(parent) {}
    void setRepository(const RepositoryView &repository);
    [[nodiscard]] static int heightOf(const QFont &font);

protected:
    [[nodiscard]] Frame frame(const Tokens &tokens) const override;
    void paintInside(QPainter &painter, const Tokens &tokens) override;

private:
    RepositoryView repository_;
};

/// The other site, in one row below this one.
class SiteCard final : public NodeCard {
    Q_OBJECT

public:
    explicit SiteCard(QWidget *parent = nullptr) : NodeCard(parent) {}
    void setSite(const OtherSiteView &site);
    [[nodiscard]] static int heightOf();

protected:
    [[nodiscard]] Frame frame(const Tokens &tokens) const override;
    void paintInside(QPainter &painter, const Tokens &tokens) override;

private:
    OtherSiteView site_;
};

} // namespace howdah::ui
