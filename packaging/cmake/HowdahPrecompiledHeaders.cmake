# With clang, the joined presets read the libraries' headers once for all targets (HOWDAH_PRECOMPILED_HEADERS): half of what each source
# takes is Qt's. Daily work does without: there each source shall say itself what it includes, and clang-tidy goes by that tree.

include_guard(GLOBAL)
include(HowdahTargets)

# Unoptimised, each source would generate again the code of every inline function and template that it uses: half of all that is compiled.
# That of the precompiled headers goes into one object instead, of which each program keeps what it calls.
function(howdah_share_code_of_headers empty_source)
    target_include_directories(howdah_library_headers PRIVATE "${CMAKE_SOURCE_DIR}")
    target_precompile_headers(howdah_library_headers PRIVATE "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/common_values.h")
    target_compile_options(howdah_library_headers PRIVATE -fpch-codegen -ffunction-sections -fdata-sections)
    set_source_files_properties("${empty_source}" PROPERTIES COMPILE_OPTIONS "-Xclang;-building-pch-with-obj")
    foreach(target IN LISTS ARGN)
        get_target_property(type ${target} TYPE)
        if(type STREQUAL "EXECUTABLE")
            target_sources(${target} PRIVATE $<TARGET_OBJECTS:howdah_library_headers>)
            target_link_options(${target} PRIVATE LINKER:--gc-sections)
        endif()
    endforeach()
endfunction()

# Call it when all targets are there.
function(howdah_precompile_headers)
    set(headers <algorithm> <array> <atomic> <chrono> <condition_variable> <functional> <map> <memory> <mutex> <optional> <set> <span> <string>
        <thread> <variant> <vector> <tl/expected.hpp> <QtCore/QtCore>)
    set(libraries Qt6::Core tl::expected)
    if(HOWDAH_BUILD_DESKTOP)
        list(APPEND headers <QtWidgets/QtWidgets>)
        list(APPEND libraries Qt6::Widgets)
    endif()
    if(BUILD_TESTING)
        list(APPEND headers <gmock/gmock.h> <gtest/gtest.h>)
        list(APPEND libraries GTest::gmock)
    endif()

    howdah_targets_below("${CMAKE_SOURCE_DIR}" targets)
    set(empty "${CMAKE_BINARY_DIR}/library_headers.cpp")
    file(CONFIGURE OUTPUT "${empty}" CONTENT "")
    add_library(howdah_library_headers OBJECT "${empty}")
    set_target_properties(howdah_library_headers PROPERTIES AUTOMOC OFF)
    target_link_libraries(howdah_library_headers PRIVATE ${libraries} howdah_options)
    target_precompile_headers(howdah_library_headers PRIVATE ${headers})
    if(CMAKE_CXX_FLAGS_DEBUG MATCHES "-O0" AND CMAKE_BUILD_TYPE STREQUAL "Debug")
        howdah_share_code_of_headers("${empty}" ${targets})
    endif()

    # Unoptimised, the template engine, which is all headers, would take a third of the planner's tests.
    if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT HOWDAH_SANITIZE)
        target_compile_options(howdah_render PRIVATE -O1)
        list(REMOVE_ITEM targets howdah_render)
    endif()
    foreach(target IN LISTS targets)
        get_target_property(type ${target} TYPE)
        if(type MATCHES "^(STATIC_LIBRARY|EXECUTABLE)$")
            target_precompile_headers(${target} REUSE_FROM howdah_library_headers)
        endif()
    endforeach()
endfunction()
