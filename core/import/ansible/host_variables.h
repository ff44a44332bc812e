#pragma once

#include "core/base/result.h"
#include "core/import/ansible/inventory.h"
#include "core/import/foreign_file.h"
#include "core/import/key_ledger.h"

#include <QStringList>

#include <memory>
#include <optional>
#include <vector>

namespace howdah::importing {

/// The variables of one host, by Ansible's order of who wins.
class VariableView {
public:
    void add(std::shared_ptr<const Variables> weaker) { layers_.push_back(std::move(weaker)); }

    [[nodiscard]] const Variable *find(const QString &name) const;
    [[nodiscard]] const std::vector<std::shared_ptr<const Variables>> &layers() const { return layers_; }

private:
    std::vector<std::shared_ptr<const Variables>> layers_; ///< the strongest first
};

/// A file of variables that was given by name.
struct VariableFile {
    QString name;
    YamlValue document;
};

/// Puts together what an inventory, the files beside it and those that were given say of a host.
class HostVariables {
public:
    HostVariables(const Inventory &inventory, const std::vector<VariableFile> &given, VariableFolder beside,
                  KeyLedger &keys);

    /// Errors: a file beside the inventory that cannot be read.
    [[nodiscard]] Result<VariableView> of(int host);
    /// What every host has, before any is chosen.
    [[nodiscard]] Result<VariableView> ofAll();

    [[nodiscard]] const QStringList &filesRead() const { return filesRead_; } ///< beside the inventory
    [[nodiscard]] const QStringList &vaults() const { return vaults_; }       ///< that were not, as they are encrypted

private:
    using Layer = std::shared_ptr<const Variables>;

    const Inventory &inventory_;
    VariableFolder beside_;
    KeyLedger &keys_;
    QHash<QString, YamlValue> documents_; ///< by absolute path: a file may be both given and beside the inventory
    QHash<QString, Variables> given_;     ///< by "group_vars/all", "host_vars/pg1", "vars", "defaults"
    QHash<QString, Layer> loaded_;
    QStringList filesRead_;
    QStringList vaults_;

    [[nodiscard]] Result<Layer> layerOf(const QString &folder, const QString &name);
};

} // namespace howdah::importing
