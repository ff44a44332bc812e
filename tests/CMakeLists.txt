if(HOWDAH_SANITIZE STREQUAL "fuzzer")
    add_subdirectory(fuzz)
    return()
elseif(HOWDAH_SANITIZE STREQUAL "address" AND CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    add_subdirectory(fuzz)
endif()

set(CMAKE_UNITY_BUILD_BATCH_SIZE 16)

add_library(howdah_test_main STATIC support/test_main.cpp support/source_path.cpp)
target_link_libraries(howdah_test_main PUBLIC Qt6::Core GTest::gtest GTest::gmock PRIVATE howdah_options)
target_include_directories(howdah_test_main PUBLIC "${CMAKE_SOURCE_DIR}")
set_source_files_properties(support/source_path.cpp PROPERTIES COMPILE_DEFINITIONS "HOWDAH_SOURCE_DIR=\"${CMAKE_SOURCE_DIR}\"")

file(GLOB support CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/support/*.cpp")
list(REMOVE_ITEM support "${CMAKE_CURRENT_SOURCE_DIR}/support/test_main.cpp" "${CMAKE_CURRENT_SOURCE_DIR}/support/source_path.cpp")
add_library(howdah_test_support STATIC ${support})
set_target_properties(howdah_test_support PROPERTIES LINKER_LANGUAGE CXX)
target_link_libraries(howdah_test_support PUBLIC howdah_remote GTest::gtest PRIVATE howdah_options)

# Projects, simulated hosts and plans as text, for every test that plans.
file(GLOB plan_fixtures CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/unit/plan/*.cpp")
list(FILTER plan_fixtures EXCLUDE REGEX "_test\\.cpp$")
add_library(howdah_plan_fixtures STATIC ${plan_fixtures})
target_link_libraries(howdah_plan_fixtures PUBLIC howdah_workflow howdah_test_support GTest::gmock PRIVATE howdah_options)

# Unit tests mirror core: one executable a folder, made of its *_test.cpp.
function(howdah_unit_tests folder)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LIBS;LABELS")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/unit/${folder}/*.cpp")
    list(REMOVE_ITEM sources ${plan_fixtures})
    if(sources)
        howdah_add_test(NAME unit_${folder} SOURCES ${sources} LIBS ${arg_LIBS} LABELS unit ${arg_LABELS})
    endif()
endfunction()

foreach(folder IN ITEMS project import secrets tls tools facts render resource platform plan preflight cluster monitoring)
    howdah_unit_tests(${folder} LIBS howdah_${folder} howdah_test_support)
endforeach()
target_link_libraries(unit_plan PRIVATE howdah_plan_fixtures)
target_link_libraries(unit_project PRIVATE howdah_secrets)
howdah_unit_tests(base LIBS howdah_base howdah_test_support LABELS threads)
howdah_unit_tests(remote LIBS howdah_remote howdah_test_support LABELS loopback threads)
howdah_unit_tests(layering LIBS howdah_base)
howdah_unit_tests(kit LIBS howdah_kit howdah_plan_fixtures)
howdah_unit_tests(record LIBS howdah_plan_fixtures)
howdah_unit_tests(recovery LIBS howdah_plan_fixtures)
howdah_unit_tests(workflow LIBS howdah_plan_fixtures LABELS threads)
howdah_unit_tests(history LIBS howdah_history howdah_test_support LABELS threads)
target_sources(unit_history PRIVATE unit/cluster/live_cluster.cpp)
howdah_unit_tests(run LIBS howdah_run howdah_test_support LABELS threads)
# The program as a whole, beside which these tests lie.
howdah_unit_tests(howdahctl LIBS howdah_remote howdah_test_support LABELS loopback)
add_dependencies(unit_howdahctl howdahctl)

# The window's tests mirror ui: one executable a folder, "wizard/hosts" in unit/ui/wizard_hosts. They need no display.
if(HOWDAH_BUILD_DESKTOP)
    add_library(howdah_ui_test_main STATIC support/ui/ui_test_main.cpp support/ui/samples.cpp support/ui/asked_questions.cpp support/ui/scene.cpp support/ui/shared_keys.cpp
        support/source_path.cpp)
    target_link_libraries(howdah_ui_test_main PUBLIC howdah_ui_document howdah_plan_fixtures Qt6::Test GTest::gtest GTest::gmock PRIVATE howdah_options)
    foreach(folder IN ITEMS theme widgets document wizard wizard_hosts wizard_disks wizard_postgres wizard_backups wizard_network
            wizard_alerting wizard_review run start monitor window)
        file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/unit/ui/${folder}/*.cpp")
        set(labels ui)
        if(folder MATCHES "^(document|run|start|monitor|wizard_disks|wizard_backups|wizard_alerting)$") # the others start no thread but through `document`
            list(APPEND labels threads)
        endif()
        if(sources)
            howdah_add_test(NAME ui_${folder} MAIN howdah_ui_test_main SOURCES ${sources} LIBS howdah_ui_${folder} howdah_test_support LABELS ${labels})
        endif()
    endforeach()
    target_sources(ui_window PRIVATE unit/ui/monitor/live_sample.cpp)

    # Alone, so that the gallery, which has a main() of its own, can do without it.
    set_source_files_properties(support/ui/ui_test_main.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

    # Pictures of every page: `ninja howdah_gallery && howdah_gallery FOLDER`.
    file(GLOB scenes CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/unit/ui/*/*.cpp")
    list(FILTER scenes EXCLUDE REGEX "_test\\.cpp$")
    add_executable(howdah_gallery EXCLUDE_FROM_ALL gallery/main.cpp ${scenes})
    set_target_properties(howdah_gallery PROPERTIES UNITY_BUILD OFF) # the folders' helpers have the same names
    target_link_libraries(howdah_gallery PRIVATE howdah_options howdah_ui_window howdah_ui_test_main)
endif()

# Where a program is one test, the longest begin first.
if(CMAKE_UNITY_BUILD)
    set_tests_properties(unit_plan PROPERTIES COST 100)
    set_tests_properties(unit_run unit_remote PROPERTIES COST 40)
    if(HOWDAH_BUILD_DESKTOP)
        set_tests_properties(ui_monitor PROPERTIES COST 40)
    endif()
endif()

add_subdirectory(bench)

howdah_add_suites()

# The lab: scenarios on real hosts, in two labs, which two processors just serve. Lint, the sanitizers and the fuzzers begin when one of them is
# done.
#
# The usual lab has those that install packages or go on with another's cluster, one after another in this order: `operations-12` and
# `monitor-12` with that of `debian-12`; `failures`, `operations` and `monitor` with that of `deploy`. The other lab has no way out, and each
# of its scenarios begins with hosts of its own.
if(NOT HOWDAH_SANITIZE)
    set(scenarios bare-reboot debian-12 operations-12 monitor-12 deploy failures operations operations-more monitor window firewall cold-start red-hat ubuntu update
        update-el9 take-over take-over-el9 take-over-patroni)
    set(scenarios_second tls break-in interruptions refusals fresh-copy older-timeline frozen-patroni settings room another-postgres set-by-hand new-address rotation growth
        restore-faults restore-targets repositories member-faults leader-lock health-checks differing-members take-over-files watchdog
        restore-table restore-test
        third-leader clone disk-layout half-a-stanza external-etcd imports questions by-hand window-certificates window-restore)
    if(NOT HOWDAH_BUILD_DESKTOP)
        list(REMOVE_ITEM scenarios monitor-12 monitor window)
        list(REMOVE_ITEM scenarios_second by-hand window-certificates window-restore)
    endif()
    set(environment "HOWDAHCTL=$<TARGET_FILE:howdahctl>;HOWDAH_DETACHED_ON_A_HOST=$<TARGET_FILE:detached_on_a_host>")
    if(HOWDAH_BUILD_DESKTOP)
        list(APPEND environment "HOWDAH=$<TARGET_FILE:howdah>")
    endif()
    add_executable(detached_on_a_host lab/programs/detached_on_a_host.cpp)
    target_link_libraries(detached_on_a_host PRIVATE howdah_options howdah_run howdah_test_support howdah_test_main)
    set_target_properties(detached_on_a_host PROPERTIES UNITY_BUILD OFF) # a joined source has no fixtures of its own
    # What a lab needs of a build.
    add_custom_target(programs DEPENDS howdahctl detached_on_a_host $<TARGET_NAME_IF_EXISTS:howdah>)
    set(scenarios_folder "${CMAKE_SOURCE_DIR}/tests/lab/scenarios")
    # A scenario that fails gets a second try; tests/run.sh names it in its closing lines. Its longest took 360 s beside the sanitizers.
    set(tries "${CMAKE_SOURCE_DIR}/tests/lab/tries" "${CMAKE_BINARY_DIR}/tries")
    set(before "")
    foreach(scenario IN LISTS scenarios)
        set(command "${scenarios_folder}/${scenario}")
        if(scenario STREQUAL "operations-12")
            # What Patroni 3.0 does in another way than the version of Debian 13.
            set(command "${scenarios_folder}/operations" twelve switchover configuration backup reinitialize restore)
        elseif(scenario STREQUAL "operations")
            # What `monitor` does in the window, it does not do here again.
            list(APPEND command demo activity restore)
            if(NOT HOWDAH_BUILD_DESKTOP)
                list(APPEND command switchover backup reinitialize failover)
            endif()
        elseif(scenario STREQUAL "operations-more")
            set(command "${scenarios_folder}/operations" demo switchover backup reinitialize failover configuration schedule rolling services pause records branches)
        elseif(scenario STREQUAL "red-hat")
            set(command "${scenarios_folder}/another-system" el9)
        elseif(scenario STREQUAL "update" AND HOWDAH_BUILD_DESKTOP)
            list(APPEND command 13-stack window)
        elseif(scenario STREQUAL "update-el9")
            set(command "${scenarios_folder}/update" el9)
        elseif(scenario STREQUAL "take-over")
            list(APPEND command 13-stack standbys)
            if(HOWDAH_BUILD_DESKTOP)
                list(APPEND command window)
            endif()
        elseif(scenario STREQUAL "take-over-el9")
            set(command "${scenarios_folder}/take-over" el9 alone)
        elseif(scenario STREQUAL "take-over-patroni")
            set(command "${scenarios_folder}/take-over" 13-stack patroni)
        elseif(scenario STREQUAL "ubuntu")
            set(command "${scenarios_folder}/another-system" ubuntu24.04)
        elseif(scenario STREQUAL "monitor-12")
            set(command "${scenarios_folder}/monitor" twelve operations rarer failover)
        endif()
        add_test(NAME lab-${scenario} COMMAND ${tries} ${scenario} 1200 ${command})
        set_tests_properties(lab-${scenario} PROPERTIES LABELS lab RESOURCE_LOCK lab DEPENDS "${before}")
        list(APPEND before lab-${scenario}) # all of them, so that any selection keeps the order
    endforeach()
    list(TRANSFORM scenarios PREPEND lab-)
    # COST: two labs are busy from the beginning, whatever else waits.
    set_tests_properties(${scenarios} PROPERTIES TIMEOUT 2700 COST 1000 FIXTURES_REQUIRED lab ENVIRONMENT "${environment}")
    # Each depends on the one before it for the order alone. ctest goes by DEPENDS first and by COST only among equals.
    set(before "")
    foreach(scenario IN LISTS scenarios_second)
        add_test(NAME lab-${scenario} COMMAND ${tries} ${scenario} 1400 "${CMAKE_SOURCE_DIR}/tests/lab/apart" second "${scenarios_folder}/${scenario}")
        set_tests_properties(lab-${scenario} PROPERTIES LABELS lab RESOURCE_LOCK second-lab DEPENDS "${before}"
            TIMEOUT 3000 COST 900 FIXTURES_REQUIRED lab ENVIRONMENT "${environment}")
        list(APPEND before lab-${scenario})
    endforeach()
    # These take long: tests/run.sh --long runs them.
    set_tests_properties(lab-operations-12 lab-operations-more lab-firewall lab-cold-start lab-external-etcd lab-imports lab-growth lab-rotation lab-room
        lab-set-by-hand lab-new-address lab-another-postgres lab-red-hat lab-ubuntu lab-update lab-update-el9 lab-take-over lab-take-over-el9
        lab-take-over-patroni lab-clone lab-disk-layout lab-third-leader lab-take-over-files lab-differing-members PROPERTIES LABELS long)
    # Seven clusters, one after another; two of them install a firewall.
    add_test(NAME lab-team COMMAND ${tries} team 2400 "${scenarios_folder}/team")
    set_tests_properties(lab-team PROPERTIES LABELS long RESOURCE_LOCK lab DEPENDS "${scenarios}" TIMEOUT 5000 COST 900 FIXTURES_REQUIRED lab
        ENVIRONMENT "${environment}")
    # Five clusters; most of the time is spent waiting for alerts.
    add_test(NAME lab-alerting COMMAND ${tries} alerting 3600 "${scenarios_folder}/alerting")
    set_tests_properties(lab-alerting PROPERTIES LABELS long RESOURCE_LOCK lab DEPENDS "${scenarios}" TIMEOUT 7400 COST 900 FIXTURES_REQUIRED lab
        ENVIRONMENT "${environment}")
    # Each of these starts on fresh hosts, and most of them install packages.
    foreach(scenario pooler virtual-ip failover-settings drill)
        add_test(NAME lab-${scenario} COMMAND ${tries} ${scenario} 2400 "${scenarios_folder}/${scenario}")
        set_tests_properties(lab-${scenario} PROPERTIES LABELS long RESOURCE_LOCK lab DEPENDS "${scenarios}" TIMEOUT 5000 COST 900
            FIXTURES_REQUIRED lab ENVIRONMENT "${environment}")
    endforeach()
    # Three clusters, with many power cuts and rollbacks.
    add_test(NAME lab-upgrade COMMAND ${tries} upgrade 3600 "${scenarios_folder}/upgrade")
    set_tests_properties(lab-upgrade PROPERTIES LABELS long RESOURCE_LOCK lab DEPENDS "${scenarios}" TIMEOUT 7400 COST 900 FIXTURES_REQUIRED lab
        ENVIRONMENT "${environment}")
    # Three clusters and five power cuts take longer than the others may.
    add_test(NAME lab-restore-layout COMMAND ${tries} restore-layout 3000 "${CMAKE_SOURCE_DIR}/tests/lab/apart" second "${scenarios_folder}/restore-layout")
    set_tests_properties(lab-restore-layout PROPERTIES LABELS long RESOURCE_LOCK second-lab TIMEOUT 6200 COST 900 FIXTURES_REQUIRED lab
        ENVIRONMENT "${environment}")
    set_tests_properties(lab-deploy PROPERTIES FIXTURES_SETUP lab-cluster)
    set_tests_properties(lab-failures lab-operations lab-operations-more PROPERTIES FIXTURES_REQUIRED "lab;lab-cluster")
    set_tests_properties(lab-questions PROPERTIES LABELS long)
    set_tests_properties(lab-debian-12 PROPERTIES FIXTURES_SETUP lab-twelve)
    set_tests_properties(lab-operations-12 PROPERTIES FIXTURES_REQUIRED "lab;lab-twelve")
    if(HOWDAH_BUILD_DESKTOP)
        set_tests_properties(lab-monitor PROPERTIES FIXTURES_REQUIRED "lab;lab-cluster")
        set_tests_properties(lab-monitor-12 PROPERTIES FIXTURES_REQUIRED "lab;lab-twelve")
        set_tests_properties(lab-monitor-12 lab-by-hand lab-window-certificates lab-window-restore PROPERTIES LABELS long)
    endif()
    # Fault injection: hours, with pristine hosts for every cluster. What they print, tests/run.sh shows at its end. Three labs at once are as
    # many as two processors serve; the matrix has all of them first.
    set(faults_matrix faults/matrix --labs 3)
    set(faults_hostile faults/hostile)
    set(faults_states apart states faults/states)
    set(faults_renewal-cuts apart renewal faults/renewal-cuts)
    set(faults_earlier-release apart earlier scenarios/earlier-release)
    set(faults_power-cuts-default apart cuts faults/power-cuts --mode default)
    set(faults_power-cuts-synchronous apart synccuts faults/power-cuts --mode synchronous)
    set(faults_secrets-audit scenarios/secrets-audit)
    set(faults_restore-cuts apart restores scenarios/restore-cuts)
    set(faults_update-cuts scenarios/update 13-stack cuts)
    set(faults_update-cuts-el9 scenarios/update el9 cuts)
    set(faults_take-over-cuts apart takeover scenarios/take-over 13-stack standbys cuts)
    set(faults_take-over-cuts-alone apart alone scenarios/take-over 13-stack alone cuts)
    set(faults_take-over-cuts-patroni apart moved scenarios/take-over 13-stack patroni cuts)
    set(faults_take-over-cuts-el9 scenarios/take-over el9 alone cuts)
    set(cost 2000)
    foreach(faults matrix hostile states renewal-cuts earlier-release power-cuts-default power-cuts-synchronous secrets-audit restore-cuts
            update-cuts update-cuts-el9 take-over-cuts take-over-cuts-alone take-over-cuts-patroni take-over-cuts-el9)
        set(command ${faults_${faults}})
        list(TRANSFORM command PREPEND "${CMAKE_SOURCE_DIR}/tests/lab/" REGEX "^apart$|/")
        add_test(NAME faults-${faults}
            COMMAND "${CMAKE_SOURCE_DIR}/tests/lab/faults/recorded" "${CMAKE_BINARY_DIR}/faults/${faults}.out" ${command})
        set_tests_properties(faults-${faults} PROPERTIES
            LABELS faults
            TIMEOUT 10800
            COST ${cost}
            FIXTURES_REQUIRED lab
            ENVIRONMENT "${environment}")
        math(EXPR cost "${cost} - 100") # in this order
        if(NOT faults_${faults} MATCHES "apart|--labs")
            set_tests_properties(faults-${faults} PROPERTIES RESOURCE_LOCK lab)
        endif()
    endforeach()
    set_tests_properties(faults-matrix PROPERTIES PROCESSORS 3)
    # What packaging/package has made. That of Debian 13 is none for Debian 12.
    cmake_host_system_information(RESULT release QUERY DISTRIB_VERSION_ID)
    set(desks ${release} 13 ubuntu24.04 el9)
    list(REMOVE_DUPLICATES desks)
    foreach(desk IN LISTS desks)
        add_test(NAME package-${desk} COMMAND "${scenarios_folder}/package" ${desk})
        set_tests_properties(package-${desk} PROPERTIES LABELS package TIMEOUT 2700 RESOURCE_LOCK lab FIXTURES_REQUIRED lab DEPENDS "${scenarios}")
    endforeach()
    add_test(NAME lab-smoke COMMAND ${tries} smoke 900 "${scenarios_folder}/smoke")
    set_tests_properties(lab-smoke PROPERTIES LABELS smoke TIMEOUT 2000 RESOURCE_LOCK lab FIXTURES_REQUIRED lab DEPENDS "${scenarios}"
        ENVIRONMENT "${environment}")
    # tests/run.sh --scenario NAME selects by these labels.
    get_directory_property(tests TESTS)
    foreach(test IN LISTS tests)
        if(test MATCHES "^(lab|faults)-(.*)" AND NOT test STREQUAL "lab-check")
            set_property(TEST ${test} APPEND PROPERTY LABELS scenario-${CMAKE_MATCH_2})
        endif()
    endforeach()
    add_test(NAME lab-down COMMAND "${CMAKE_SOURCE_DIR}/tests/lab/lab" down)
    set_tests_properties(lab-down PROPERTIES LABELS lab RESOURCE_LOCK lab FIXTURES_CLEANUP lab)
endif()
