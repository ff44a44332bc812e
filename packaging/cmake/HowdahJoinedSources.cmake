# All presets but dev compile eight sources of a folder at once (CMAKE_UNITY_BUILD), tests sixteen: most of the time
# goes into headers and templates, the more so where they are instrumented, and that is spent once for all of them. Sources with a helper of
# the same name as a neighbour's cannot go together; all but one of each such group stand here and are compiled alone.

include_guard(GLOBAL)
include(HowdahTargets)

# A batch never spans folders, so a new file rebuilds only its own folder.
function(howdah_batch_by_folder target)
    get_target_property(directory ${target} SOURCE_DIR)
    get_target_property(sources ${target} SOURCES)
    get_target_property(size ${target} UNITY_BUILD_BATCH_SIZE)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    list(FILTER sources EXCLUDE REGEX "/qrc_")
    foreach(source IN LISTS sources)
        cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY "${directory}")
        cmake_path(GET source PARENT_PATH folder)
        file(RELATIVE_PATH folder "${CMAKE_SOURCE_DIR}" "${folder}")
        string(MAKE_C_IDENTIFIER "${folder}" folder)
        math(EXPR batch "0${count_${folder}} / ${size}")
        math(EXPR count_${folder} "0${count_${folder}} + 1")
        set_source_files_properties("${source}" TARGET_DIRECTORY ${target} PROPERTIES UNITY_GROUP "${folder}_${batch}")
    endforeach()
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
endfunction()

howdah_targets_below("${CMAKE_SOURCE_DIR}" targets)
foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    if(type MATCHES "^(STATIC_LIBRARY|EXECUTABLE)$")
        howdah_batch_by_folder(${target})
    endif()
endforeach()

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
