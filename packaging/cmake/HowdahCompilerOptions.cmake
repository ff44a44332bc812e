# Defines howdah_options, which every target of the project links: language level, warnings, sanitizers.

include_guard(GLOBAL)

option(HOWDAH_WERROR "Treat compiler warnings as errors" OFF) # off: a packager's newer compiler must not break the build
set(HOWDAH_SANITIZE "" CACHE STRING "Sanitizer: address (with undefined), thread, fuzzer (address, for libFuzzer), or empty")
set_property(CACHE HOWDAH_SANITIZE PROPERTY STRINGS "" address thread fuzzer)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)

option(HOWDAH_PRECOMPILED_HEADERS "Compile the libraries' headers once for all targets (clang only)" OFF)
if(HOWDAH_PRECOMPILED_HEADERS)
    if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
        message(FATAL_ERROR "HOWDAH_PRECOMPILED_HEADERS is for clang, which takes one such file for all targets; this compiler is ${CMAKE_CXX_COMPILER_ID}.")
    endif()
    set(CMAKE_CXX_COMPILE_OPTIONS_PIE -fPIC) # the file is the libraries', too
    # Otherwise clang tries to merge each declaration that it reads from the file, as it would for C++20 modules.
    add_compile_options("SHELL:-Xclang -fno-cxx-modules")
endif()

# Release builds are left alone: a distribution chooses its own launcher. A precompiled header names its checkout, so that ccache could serve
# no other one, and costs a quarter of the time.
if(NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER AND NOT HOWDAH_PRECOMPILED_HEADERS AND CMAKE_BUILD_TYPE STREQUAL "Debug")
    find_program(HOWDAH_CCACHE ccache)
    mark_as_advanced(HOWDAH_CCACHE)
    if(HOWDAH_CCACHE)
        # Two checkouts of the same sources share one cache: paths below the source folder enter the hash as relative ones. Headers may be
        # as new as a clone is: their text counts.
        set(CMAKE_CXX_COMPILER_LAUNCHER
            "${CMAKE_COMMAND};-E;env;CCACHE_BASEDIR=${CMAKE_SOURCE_DIR};CCACHE_NOHASHDIR=1;CCACHE_SLOPPINESS=time_macros,include_file_mtime,include_file_ctime;${HOWDAH_CCACHE}"
            CACHE STRING "Compiler launcher")
    endif()
endif()

# LLVM's linker makes a test program with all its debug information in 3 s where GNU ld takes 20, and there are thirty of them.
if(CMAKE_BUILD_TYPE STREQUAL "Debug")
    find_program(HOWDAH_LLD ld.lld)
    mark_as_advanced(HOWDAH_LLD)
    if(HOWDAH_LLD)
        add_link_options(-fuse-ld=lld)
    endif()
endif()

add_library(howdah_options INTERFACE)
add_library(Howdah::Options ALIAS howdah_options)

target_compile_features(howdah_options INTERFACE cxx_std_20)
target_compile_definitions(howdah_options INTERFACE
    QT_NO_KEYWORDS
    QT_NO_FOREACH
    QT_WARN_DEPRECATED_UP_TO=0x060400 # what a later Qt wants instead, Debian 12's does not have
    $<$<CONFIG:Debug>:_GLIBCXX_ASSERTIONS>)

# -Wconversion and -Wsign-conversion are missing on purpose: Qt mixes int and qsizetype in its own signatures, so the casts
# they ask for would outnumber the bugs they find. -Wfloat-conversion keeps the part that is worth it.
target_compile_options(howdah_options INTERFACE
    -Wall
    -Wextra
    -Wpedantic
    -Wshadow
    -Wcast-align
    -Wdouble-promotion
    -Wextra-semi
    -Wfloat-conversion
    -Wformat=2
    -Wimplicit-fallthrough
    -Wmissing-declarations
    -Wnon-virtual-dtor
    -Wold-style-cast
    -Woverloaded-virtual
    -Wundef
    -Wunused
    $<$<CXX_COMPILER_ID:GNU>:-Wduplicated-branches>
    $<$<CXX_COMPILER_ID:GNU>:-Wduplicated-cond>
    $<$<CXX_COMPILER_ID:GNU>:-Wlogical-op>
    # GCC also reports the fields that a designated initializer omits on purpose. clang still checks positional initializers.
    $<$<CXX_COMPILER_ID:GNU>:-Wno-missing-field-initializers>
    # This one depends on the optimizer, so lint cannot find it, and GCC 12 wrongly reports a local std::stop_source.
    $<$<CXX_COMPILER_ID:GNU>:-Wno-error=maybe-uninitialized>
    $<$<BOOL:${HOWDAH_WERROR}>:-Werror>)

find_package(Threads REQUIRED)
target_link_libraries(howdah_options INTERFACE Threads::Threads)

# vptr and function look into types of libraries that are not instrumented.
set(_howdah_not_of_types -fno-sanitize=vptr$<$<CXX_COMPILER_ID:Clang>:,function>)
if(HOWDAH_SANITIZE STREQUAL "address")
    # Checks before every access take a fifth of the build, and find little: what is null ends the program all the same.
    set(_howdah_not_of_pointers -fno-sanitize=null,alignment,object-size)
    set(_howdah_sanitize -fsanitize=address,undefined ${_howdah_not_of_types} ${_howdah_not_of_pointers} -fno-sanitize-recover=all)
elseif(HOWDAH_SANITIZE STREQUAL "thread")
    set(_howdah_sanitize -fsanitize=thread)
elseif(HOWDAH_SANITIZE STREQUAL "fuzzer")
    if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
        message(FATAL_ERROR "libFuzzer comes with clang; this compiler is ${CMAKE_CXX_COMPILER_ID}. Use the preset \"fuzz\".")
    endif()
    set(_howdah_sanitize -fsanitize=fuzzer-no-link,address,undefined ${_howdah_not_of_types} -fno-sanitize-recover=all)
elseif(HOWDAH_SANITIZE)
    message(FATAL_ERROR "HOWDAH_SANITIZE is \"${HOWDAH_SANITIZE}\"; use address, thread, fuzzer or nothing.")
endif()
if(HOWDAH_SANITIZE)
    # Directory-wide as well as in howdah_options: a half-instrumented program reports races and overflows that are not there.
    add_compile_options(${_howdah_sanitize} -fno-omit-frame-pointer)
    add_link_options(${_howdah_sanitize})
endif()
