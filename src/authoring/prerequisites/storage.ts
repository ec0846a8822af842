/** The targets, exports, volumes and file systems that an exercise uses without making them. */
import { machineOf } from '../guess/cast';
import { captures, sentencesIn, unique } from '../patterns';
import { assumedGroups, DISK } from '../site/disks';
import { onEach, type Prerequisite, type Setting, type Typed, types } from './prerequisite';

const EXISTS =
  /\b(already|exist\w*|formatted|holds|carries|contains|prepared|has an? \w+ file)|이미|미리|되어 있|들어 있|만들어/i;

/** The guest at a name or an address, unless it is one of the nodes. */
function serverAt(word: string | undefined, { cast, site, nodes }: Setting): string[] {
  const machine = machineOf(word ?? '', cast);
  return site.machines.some(({ name }) => name === machine) && !nodes.includes(machine) ? [machine] : [];
}

function target(setting: Setting): Prerequisite[] {
  const { source } = setting;
  const server = serverAt(captures(source.commands, /iscsiadm .*(?:-p|--portal)[ =]([\w.-]+)/g)[0], setting);
  if (server.length === 0 || types(setting, /\btargetcli\b/)) return [];

  const [name = `iqn.2023-02.com.example:${server[0]}`] = captures(
    source.text,
    /(?:-T|--targetname|3260,1|[Tt]arget:?|타[깃겟])[ =`]+(iqn\.[\w.:-]*\w)/g,
  );
  const disks = unique(captures(source.commands, DISK)).filter((disk) => disk.startsWith('sd'));
  const lines = [
    'dnf -y install targetcli && systemctl enable --now target',
    `targetcli iscsi/ create ${name}`,
    ...(disks.length > 0 ? disks : ['disk']).flatMap((disk) => [
      `targetcli backstores/fileio create ${disk} /var/${disk}.img 10G`,
      `targetcli iscsi/${name}/tpg1/luns create /backstores/fileio/${disk}`,
    ]),
    `targetcli iscsi/${name}/tpg1 set attribute generate_node_acls=1 demo_mode_write_protect=0`,
    'targetcli saveconfig',
  ];
  const text = {
    ko: `${server[0]}에 누구나 접속할 수 있는 ${name} 타깃이 있습니다.`,
    en: `${server[0]} offers the target ${name} to every initiator.`,
  };
  return [{ text, commands: lines.map((line): Typed => [server, line]) }];
}

function nfsExports(setting: Setting): Prerequisite[] {
  if (types(setting, /\/etc\/exports|\bexportfs /)) return [];
  return unique(captures(setting.source.commands, /\bdevice=['"]?([\w.-]+:\/[\w/.-]*)/g)).flatMap((device) => {
    const [host, path] = device.split(':');
    const command = `dnf -y install nfs-utils && mkdir -p ${path} && echo '${path} *(rw,no_root_squash)' >> /etc/exports && systemctl enable --now nfs-server && exportfs -r`;
    return onEach(serverAt(host, setting), command, (server) => ({
      ko: `${server}에서 ${path} 디렉터리를 NFS로 내보냅니다.`,
      en: `${server} exports ${path} by NFS.`,
    }));
  });
}

function volumeGroup(setting: Setting): Prerequisite[] {
  const { source, site, nodes } = setting;
  const [[group, owners] = ['', []]] = [...assumedGroups(setting)].filter(
    ([name]) => !site.machines.some((machine) => machine.volumeGroup === name),
  );
  const used = captures(source.commands, DISK);
  const disk = site.disks
    .flatMap(({ devices }) => devices.get(owners[0] ?? '') ?? [])
    .find((name) => !used.includes(name));
  if (!disk) return [];

  const volumes = types(setting, /\blvcreate /)
    ? []
    : unique(captures(source.commands, new RegExp(`/dev/${RegExp.escape(group)}/([\\w-]+)`, 'g')));
  const isClustered = types(setting, /vg_access_mode=\W?system_id/) && !types(setting, /system_id_source/);
  const commands: Typed[] = [
    [
      isClustered ? nodes : [],
      `sed -i 's/^[#[:space:]]*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf`,
    ],
    [owners, `dnf -y install lvm2 && vgcreate ${isClustered ? '--setautoactivation n ' : ''}${group} /dev/${disk}`],
    ...volumes.map((volume): Typed => [owners, `lvcreate -L 1G -n ${volume} ${group}`]),
    [isClustered ? nodes.filter((node) => !owners.includes(node)) : [], `lvmdevices --adddev /dev/${disk}`],
  ];
  const names = [group, ...volumes.map((volume) => `${group}/${volume}`)].join(', ');
  return [
    {
      text: { ko: `/dev/${disk} 디스크에 다음 LVM 구성이 있습니다: ${names}`, en: `LVM has ${names} on /dev/${disk}.` },
      commands,
    },
  ];
}

/** Only if a sentence says that it exists. Otherwise the exercise has forgotten it, and is told so. */
function fileSystems(setting: Setting): Prerequisite[] {
  const { source, nodes } = setting;
  if (types(setting, /\b(mkfs|lvcreate|iscsiadm|drbdadm)\b/)) return [];

  return source.created.flatMap(({ parameters }) => {
    const device = parameters.get('device') ?? '';
    const type = parameters.get('fstype') ?? '';
    const [, disk, partition, group] = /^\/dev\/(?:([sv]d[b-z])(1)?|([\w-]+)\/[\w-]+)$/.exec(device) ?? [];
    const isSaid = sentencesIn(source.prose).some(
      (each) => EXISTS.test(each) && /xfs|ext4|file ?system|formatted|파일 ?시스템|포맷/i.test(each),
    );
    if (!/^(xfs|ext4)$/.test(type) || !(disk ? isSaid : assumedGroups(setting).has(group ?? ''))) return [];

    const first = nodes.slice(0, 1);
    const commands: Typed[] = [
      [partition ? nodes : [], 'dnf -y install parted'],
      [partition ? first : [], `parted -s /dev/${disk} mklabel gpt mkpart data 1MiB 100%`],
      [partition ? nodes : [], `partprobe /dev/${disk}`],
      [first, `mkfs.${type} ${device}`],
    ];
    return {
      text: { ko: `${device} 장치가 ${type} 형식으로 포맷되어 있습니다.`, en: `${device} is formatted with ${type}.` },
      commands,
    };
  });
}

export const storagePrerequisites = (setting: Setting): Prerequisite[] =>
  [target, nfsExports, volumeGroup, fileSystems].flatMap((find) => find(setting));
