if(HOWDAH_SANITIZE STREQUAL "fuzzer")
    add_subdirectory(fuzz)
    return()
elseif(HOWDAH_SANITIZE STREQUAL "address" AND CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    add_subdirectory(fuzz)
endif()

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
target_link_libraries(unit_cluster PRIVATE howdah_workflow)
target_link_libraries(unit_project PRIVATE howdah_secrets)
howdah_unit_tests(base LIBS howdah_base howdah_test_support LABELS threads)
howdah_unit_tests(remote LIBS howdah_remote howdah_test_support LABELS loopback threads)
howdah_unit_tests(layering LIBS howdah_base)
howdah_unit_tests(kit LIBS howdah_kit howdah_plan_fixtures)
howdah_unit_tests(protection LIBS howdah_protection howdah_test_support)
target_sources(unit_protection PRIVATE unit/cluster/live_cluster.cpp)
howdah_unit_tests(record LIBS howdah_plan_fixtures)
howdah_unit_tests(workflow LIBS howdah_kit howdah_plan_fixtures LABELS threads)
howdah_unit_tests(history LIBS howdah_history howdah_test_support LABELS threads)
target_sources(unit_history PRIVATE unit/cluster/live_cluster.cpp)
target_sources(unit_workflow PRIVATE unit/cluster/live_cluster.cpp)
howdah_unit_tests(run LIBS howdah_run howdah_test_support LABELS threads)
# The program as a whole, beside which these tests lie.
howdah_unit_tests(howdahctl LIBS howdah_record howdah_remote howdah_tls howdah_test_support LABELS loopback)
add_dependencies(unit_howdahctl howdahctl)
add_test(NAME unit_schema COMMAND /usr/bin/python3 -B -m pytest -q -p no:cacheprovider "${CMAKE_CURRENT_SOURCE_DIR}/unit/howdahctl/schema_test.py")
set_tests_properties(unit_schema PROPERTIES LABELS unit TIMEOUT 300 ENVIRONMENT "HOWDAHCTL=$<TARGET_FILE:howdahctl>")
add_test(NAME unit_member_programs COMMAND /usr/bin/python3 -B -m pytest -q -p no:cacheprovider "${CMAKE_CURRENT_SOURCE_DIR}/unit/member_programs"
    "${CMAKE_CURRENT_SOURCE_DIR}/unit/chaos")
set_tests_properties(unit_member_programs PROPERTIES LABELS unit TIMEOUT 900 COST 30)
execute_process(COMMAND "${CMAKE_SOURCE_DIR}/packaging/count-jobs" 1000 OUTPUT_VARIABLE workers OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
add_test(NAME unit_host_programs COMMAND /usr/bin/python3 -B -m pytest -q -p no:cacheprovider -n ${workers} "${CMAKE_CURRENT_SOURCE_DIR}/unit/host_programs")
set_tests_properties(unit_host_programs PROPERTIES LABELS unit TIMEOUT 1800 COST 400)

# The window's tests mirror ui: one executable a folder, "wizard/hosts" in unit/ui/wizard_hosts. They need no display.
if(HOWDAH_BUILD_DESKTOP)
    add_library(howdah_ui_test_main STATIC support/ui/ui_test_main.cpp support/ui/samples.cpp support/ui/asked_questions.cpp support/ui/scene.cpp support/ui/shared_keys.cpp
        support/source_path.cpp)
    target_link_libraries(howdah_ui_test_main PUBLIC howdah_ui_document howdah_plan_fixtures Qt6::Test GTest::gtest GTest::gmock PRIVATE howdah_options)
    foreach(folder IN ITEMS theme widgets document wizard wizard_hosts wizard_disks wizard_postgres wizard_backups wizard_network
            wizard_alerting wizard_review pages run start monitor window)
        file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/unit/ui/${folder}/*.cpp")
        set(labels ui)
        if(folder MATCHES "^(document|run|start|monitor|wizard_disks|wizard_backups|wizard_alerting|pages)$") # the others start no thread but through `document`
            list(APPEND labels threads)
        endif()
        if(sources)
            howdah_add_test(NAME ui_${folder} MAIN howdah_ui_test_main SOURCES ${sources} LIBS howdah_ui_${folder} howdah_test_support LABELS ${labels})
        endif()
    endforeach()
    target_sources(ui_monitor PRIVATE unit/ui/wizard_review/compared.cpp)
    target_sources(ui_pages PRIVATE unit/ui/wizard_review/compared.cpp)
    set_source_files_properties(unit/ui/wizard_review/compared.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    target_sources(ui_window PRIVATE unit/ui/monitor/live_sample.cpp)
    target_sources(ui_pages PRIVATE unit/ui/monitor/live_sample.cpp)

    # Alone, so that the gallery, which has a main() of its own, can do without it.
    set_source_files_properties(support/ui/ui_test_main.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

    # Pictures of every page: `ninja howdah_gallery && howdah_gallery FOLDER`.
    file(GLOB scenes CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/unit/ui/*/*.cpp")
    list(FILTER scenes EXCLUDE REGEX "_test\\.cpp$")
    add_executable(howdah_gallery EXCLUDE_FROM_ALL gallery/main.cpp gallery/main_pages.cpp gallery/painted_words.cpp ${scenes})
    set_target_properties(howdah_gallery PROPERTIES UNITY_BUILD OFF) # the folders' helpers have the same names
    target_link_libraries(howdah_gallery PRIVATE howdah_options howdah_ui_window howdah_ui_test_main)
endif()

# Where a program is one test, the longest begin first.
if(CMAKE_UNITY_BUILD)
    set_tests_properties(unit_plan PROPERTIES COST 100)
    set_tests_properties(unit_run unit_remote unit_workflow PROPERTIES COST 40)
    if(HOWDAH_BUILD_DESKTOP)
        set_tests_properties(ui_monitor ui_window PROPERTIES COST 40)
    endif()
endif()

add_subdirectory(bench)

howdah_add_suites()

if(NOT HOWDAH_SANITIZE)
    include(lab/tests.cmake)
endif()
