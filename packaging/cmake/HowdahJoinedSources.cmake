# All presets but dev compile eight sources of a folder at once (CMAKE_UNITY_BUILD), tests sixteen: most of the time
# goes into headers and templates, the more so where they are instrumented, and that is spent once for all of them. Sources with a helper of
# the same name as a neighbour's cannot go together; all but one of each such group stand here and are compiled alone.

include_guard(GLOBAL)

function(howdah_compile_alone directory)
    list(TRANSFORM ARGN PREPEND "${CMAKE_SOURCE_DIR}/${directory}/")
    set_source_files_properties(${ARGN} DIRECTORY "${CMAKE_SOURCE_DIR}/${directory}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

howdah_compile_alone(core
    cluster/cluster_status.cpp cluster/events.cpp cluster/what_if.cpp
    facts/postgres_parser.cpp
    preflight/port_checks.cpp preflight/system_checks.cpp
    project/package_rules.cpp
    remote/ssh/connector.cpp remote/ssh/jump_host.cpp remote/ssh/privilege.cpp remote/ssh/session.cpp
    resource/nftables_access.cpp
    run/run_lock_script.cpp run/step_times.cpp)
if(HOWDAH_BUILD_DESKTOP)
    howdah_compile_alone(ui
        monitor/members_model.cpp monitor/monitor_findings.cpp monitor/picture_services.cpp monitor/topology_lines.cpp
        run/log_lines.cpp run/proof_list.cpp
        start/local_lab.cpp start/project_delegate.cpp start/seen_text.cpp
        widgets/chip.cpp
        window/window_words.cpp
        wizard/hosts/details.cpp wizard/hosts/host_cells.cpp wizard/hosts/host_list.cpp wizard/hosts/host_situation.cpp
        wizard/hosts/reach_cells.cpp wizard/hosts/reach_header.cpp wizard/hosts/words.cpp
        wizard/review/plan_items.cpp)
endif()
if(BUILD_TESTING AND HOWDAH_BUILD_DESKTOP)
    howdah_compile_alone(tests unit/ui/monitor/scenes.cpp)
endif()
