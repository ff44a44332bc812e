#pragma once

namespace howdah::ui {

class NoticeArea;
class Workspace;

/// After a deployment that has added a user or a database, or started a rotation: offers the connection string.
void announceNewLogins(Workspace &workspace, NoticeArea &notices);

} // namespace howdah::ui
