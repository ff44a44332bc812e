# Debian's packages, one a program, made by CPack: `cpack` in a folder that was configured with HOWDAH_DEBIAN. packaging/package does both.

include_guard(GLOBAL)

option(HOWDAH_DEBIAN "Install what packages of Debian have besides" OFF)
if(NOT HOWDAH_DEBIAN)
    return()
endif()

# A package of a later release is the newer one, so that it follows when the system is upgraded.
cmake_host_system_information(RESULT _howdah_release QUERY DISTRIB_VERSION_ID)
set(CPACK_DEBIAN_PACKAGE_RELEASE "${HOWDAH_BUILD_NUMBER}~deb${_howdah_release}")

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "") # each has its own
set(CPACK_PACKAGE_CONTACT "The Howdah developers <howdah@users.noreply.invalid>")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SECTION database)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)

# howdah_debian_package(PROGRAM SUMMARY TEXT [RECOMMENDED...])
function(howdah_debian_package program summary text)
    string(TOUPPER "${program}" name)
    set(CPACK_DEBIAN_${name}_PACKAGE_NAME "${program}" PARENT_SCOPE)
    set(CPACK_DEBIAN_${name}_DESCRIPTION "${summary}\n${text}" PARENT_SCOPE)
    string(REPLACE ";" ", " recommended "${ARGN}")
    set(CPACK_DEBIAN_${name}_PACKAGE_RECOMMENDS "${recommended}" PARENT_SCOPE)

    string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
    set(changes "${CMAKE_BINARY_DIR}/debian/${program}/changelog.Debian")
    file(CONFIGURE OUTPUT "${changes}" @ONLY CONTENT
"@program@ (@PROJECT_VERSION@-@CPACK_DEBIAN_PACKAGE_RELEASE@) unstable; urgency=medium

  * Howdah @HOWDAH_VERSION@.

 -- @CPACK_PACKAGE_CONTACT@  @date@
")
    execute_process(COMMAND gzip -9nkf "${changes}" COMMAND_ERROR_IS_FATAL ANY)
    install(FILES "${changes}.gz" "${CMAKE_SOURCE_DIR}/packaging/debian/copyright"
        DESTINATION "${CMAKE_INSTALL_DATADIR}/doc/${program}" COMPONENT ${program})
endfunction()

# ssh is asked for jump hosts and for what ~/.ssh/config says.
howdah_debian_package(howdahctl "highly available PostgreSQL clusters, from the command line"
"Deploys PostgreSQL with Patroni, etcd, HAProxy and pgBackRest on your own
hosts, over SSH, and tends it afterwards: status, switchover, backups,
restoring, recovery. Every file and command is shown before anything changes.
The hosts need no agent, and this program no desktop."
    openssh-client)
set(CPACK_COMPONENTS_ALL howdahctl)
if(HOWDAH_BUILD_DESKTOP)
    howdah_debian_package(howdah "highly available PostgreSQL clusters, in a window"
"Deploys PostgreSQL with Patroni, etcd, HAProxy and pgBackRest on your own
hosts, over SSH, and tends it afterwards. Leads through hosts, disks, backups
and network, shows every file and command before anything changes, and watches
the running cluster. The hosts need no agent."
        openssh-client qt6-wayland)
    # What Qt loads by name, no tool can compute: the way to the display, and that to the icons, which later releases pack apart.
    set(CPACK_DEBIAN_HOWDAH_PACKAGE_DEPENDS "qt6-qpa-plugins, qt6-svg-plugins | libqt6svg6 (<< 6.6)")
    list(APPEND CPACK_COMPONENTS_ALL howdah)
endif()
include(CPack)
