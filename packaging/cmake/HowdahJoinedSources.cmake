# All presets but dev compile 32 sources of a target at once (CMAKE_UNITY_BUILD), because each run of the compiler spends more than a second on
# headers and templates. Sources with a helper of the same name cannot go together; all but one of each such group are listed here.

include_guard(GLOBAL)

function(howdah_compile_alone directory)
    list(TRANSFORM ARGN PREPEND "${CMAKE_SOURCE_DIR}/${directory}/")
    set_source_files_properties(${ARGN} DIRECTORY "${CMAKE_SOURCE_DIR}/${directory}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

howdah_compile_alone(core
    cluster/status/cluster_status.cpp cluster/journal/events.cpp cluster/alerts/what_if.cpp
    facts/postgres/postgres_parser.cpp
    preflight/ports/port_checks.cpp preflight/system_checks.cpp
    project/rules/package_rules.cpp
    remote/ssh/connector.cpp remote/ssh/jump_host.cpp remote/ssh/privilege.cpp remote/ssh/session.cpp
    resource/nftables_access.cpp
    run/lock/run_lock_script.cpp run/journal/step_times.cpp)
if(HOWDAH_BUILD_DESKTOP)
    howdah_compile_alone(ui
        monitor/topology/members_model.cpp monitor/alerts/monitor_findings.cpp monitor/topology/picture_services.cpp monitor/topology/topology_lines.cpp
        monitor/topology/topology_layout.cpp
        run/log_lines.cpp run/proof_list.cpp
        start/local_lab.cpp start/project_delegate.cpp start/seen_text.cpp
        widgets/chip.cpp
        window/window_words.cpp
        wizard/hosts/details/details.cpp wizard/hosts/host_list.cpp wizard/hosts/host_situation.cpp
        wizard/hosts/reach/reach_cells.cpp wizard/hosts/reach/reach_header.cpp wizard/hosts/words.cpp
        wizard/review/plan_items.cpp)
endif()
if(BUILD_TESTING AND HOWDAH_BUILD_DESKTOP)
    howdah_compile_alone(tests unit/ui/monitor/scenes.cpp)
endif()
