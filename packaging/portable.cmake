# One folder with both programs and what they need, for any distribution whose glibc is not older than this machine's.
#
#   cmake -DBUILD=build/package -DFOLDER=build/packages/howdah-VERSION-linux-x86_64 -P packaging/portable.cmake
#
# bin finds lib by its own place ($ORIGIN), so the folder can lie anywhere.
cmake_minimum_required(VERSION 3.25)
include("${CMAKE_CURRENT_LIST_DIR}/cmake/HowdahBringLibraries.cmake")

# What comes from the system, and why. Everything else is brought along.
set(of_the_system
    # glibc and the compiler's runtime: graphics drivers need those that they were built with.
    ld-linux-x86-64 libc libm libmvec libdl libpthread librt libresolv libutil libanl libstdc\\+\\+ libgcc_s libz
    # The display, its drivers and its fonts, which fit together.
    libGL libEGL libGLX libGLdispatch libdrm libgbm libglapi libwayland-client
    libX11 libX11-xcb libxcb libxcb-dri2 libxcb-dri3 libICE libSM libuuid libfontconfig libfreetype libharfbuzz libfribidi libexpat)

# Qt loads these by itself. The keychain's library is loaded by name, too, and has to fit the GLib that comes along.
set(plugins
    platforms/libqxcb.so platforms/libqoffscreen.so platforms/libqminimal.so
    platforms/libqwayland-generic.so wayland-shell-integration/*.so wayland-decoration-client/*.so
    platforminputcontexts/*.so platformthemes/libqxdgdesktopportal.so imageformats/libqsvg.so iconengines/libqsvgicon.so)
file(GLOB loaded_by_name /usr/lib/*-linux-gnu/libsecret-1.so.0)

file(REMOVE_RECURSE "${FOLDER}")
execute_process(COMMAND "${CMAKE_COMMAND}" --install "${BUILD}" --prefix "${FOLDER}" --strip OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
file(REMOVE_RECURSE "${FOLDER}/share/doc")
file(GLOB programs "${FOLDER}/bin/*")

execute_process(COMMAND qtpaths6 --query QT_INSTALL_PLUGINS
    OUTPUT_VARIABLE from OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
list(TRANSFORM plugins PREPEND "${from}/")
file(GLOB plugins ${plugins})
foreach(plugin IN LISTS plugins)
    cmake_path(GET plugin PARENT_PATH folder)
    file(RELATIVE_PATH folder "${from}" "${folder}")
    file(COPY "${plugin}" DESTINATION "${FOLDER}/plugins/${folder}")
endforeach()
file(WRITE "${FOLDER}/bin/qt.conf" "[Paths]\nPrefix = ..\nPlugins = plugins\n")

list(JOIN of_the_system "|" of_the_system)
file(GET_RUNTIME_DEPENDENCIES
    EXECUTABLES ${programs}
    MODULES ${plugins} ${loaded_by_name}
    PRE_EXCLUDE_REGEXES "^(${of_the_system})\\.so"
    RESOLVED_DEPENDENCIES_VAR libraries)
howdah_bring_libraries("${FOLDER}/lib" "${FOLDER}/licenses" ${libraries} ${loaded_by_name})

# RPATH and not RUNPATH: it counts for the libraries' own libraries, and for plugins, too.
foreach(program IN LISTS programs)
    execute_process(COMMAND patchelf --force-rpath --set-rpath "$ORIGIN/../lib" "${program}" COMMAND_ERROR_IS_FATAL ANY)
endforeach()
