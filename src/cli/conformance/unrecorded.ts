type Command = readonly [machine: string, command: string];

const DEMO_UNITS = Object.entries({
  sleepy: ['Sleepy demo service', '/bin/sleep 100000\n[Install]\nWantedBy=multi-user.target'],
  broken: ['Broken unit', '/bin/false'],
  noexec: ['Missing binary', '/usr/bin/nosuch'],
  syntax: ['Bad syntax', 'relative'],
  noinst: ['No install section', '/bin/true'],
})
  .map(
    ([name, [description, start]]) =>
      `printf '[Unit]\\nDescription=${description}\\n[Service]\\nExecStart=%b\\n' '${start?.replaceAll('\n', '\\n')}' > /etc/systemd/system/${name}.service`,
  )
  .join('\n');

const COURSE_LV = '/dev/vg_ha_lvm/lv_ha_lvm';
const COURSE_DIRECTORY = '/home/lvm_directory';
const MOUNT_COURSE_LV = `mount ${COURSE_LV} ${COURSE_DIRECTORY}`;

/**
 * What was done on the recorded machines without being recorded, by the step that follows it. The recorder's scenarios say so, or the
 * step's own output shows it.
 */
export const UNRECORDED: Readonly<Record<string, readonly Command[]>> = {
  'systemd_firewall:1': [['node2', DEMO_UNITS]],

  'agents_filesystem:1': [
    ['node1', `umount -a -t xfs; vgchange -ay vg_ha_lvm vg_old; rm -rf ${COURSE_DIRECTORY}`],
    ['node1', `mkfs.xfs -f ${COURSE_LV}; mkfs.ext4 -F /dev/vg_old/lv_old; lvcreate -y -L 400M -n lv_raw vg_old`],
  ],
  'agents_filesystem:42': [['node1', `${MOUNT_COURSE_LV}; (cd ${COURSE_DIRECTORY}; trap '' TERM; exec sleep 1000) &`]],
  'agents_filesystem:44': [['node1', `${MOUNT_COURSE_LV}; (cd ${COURSE_DIRECTORY}; exec sleep 60) &`]],
  'agents_filesystem:46': [
    [
      'node1',
      `fuser -km ${COURSE_DIRECTORY}; mkdir ${COURSE_DIRECTORY}/sub; mount /dev/vg_old/lv_old ${COURSE_DIRECTORY}/sub`,
    ],
  ],
  'agents_filesystem:55': [['node1', MOUNT_COURSE_LV]],
};
