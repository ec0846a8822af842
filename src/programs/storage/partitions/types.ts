import type { PartitionTable } from '../../../world/medium';

export type Scheme = PartitionTable['scheme'];

/** A type of partition, and what each tool calls it. */
export interface PartitionType {
  readonly id: string;
  readonly name: string;
  /** The flags of parted that stand for it. */
  readonly flags: readonly string[];
  /** fdisk's word and sfdisk's letter. */
  readonly aliases: readonly string[];
  /** Its place in the lists of fdisk 2.37 and 2.38. */
  readonly places: readonly number[];
  /** gdisk's. */
  readonly code: string;
}

const words = (text = '') => text.split(' ').filter(Boolean);

function types(table: string): PartitionType[] {
  return table
    .trim()
    .split('\n')
    .map((line) => {
      const [id = '', name = '', flags, aliases, code = '', places] = line.split('|');
      return { id, name, flags: words(flags), aliases: words(aliases), code, places: words(places).map(Number) };
    });
}

export const TYPES: Readonly<Record<Scheme, readonly PartitionType[]>> = {
  gpt: types(`
c12a7328-f81f-11d2-ba4b-00a0c93ec93b|EFI System|boot esp|uefi U|ef00|1 1
21686148-6449-6e6f-744e-656564454649|BIOS boot|bios_grub||ef02|4 4
9e1a2d38-c612-4316-aa26-8b49521e5a8b|PowerPC PReP boot|prep||4100|7 7
e3c9e316-0b5c-4db8-817d-f92df00215ae|Microsoft reserved|msftres||0c01|10 10
ebd0a0a2-b9e5-4433-87c0-68b6b72699c7|Microsoft basic data|msftdata||0700|11 11
0657fd6d-a4ab-43c4-84e5-0933c84b4f4f|Linux swap|swap|swap S|8200|19 19
0fc63daf-8483-4772-8e79-3d69d8477de4|Linux filesystem||linux L|8300|20 20
3b8f8425-20e0-4f3b-907f-1a25a76f98e8|Linux server data|||8306|21 21
44479540-f297-41b2-9af7-d131d5f0458a|Linux root (x86)|||8303|22 22
4f68bce3-e8cd-4db1-96e7-fbcaf984b709|Linux root (x86-64)|||8304|23 23
37c58c8a-d913-4156-a25f-48b1b64e07f0|Linux root (MIPS-32 LE)||||0 30
8da63339-0007-60c0-c436-083ac8230908|Linux reserved|||8301|27 40
933ac7e1-2eb4-4f13-b844-0e14e2aef915|Linux home|linux-home|home H|8302|28 41
a19d880f-05fc-4d3b-a006-743f0f84911e|Linux RAID|raid|raid R|fd00|29 42
e6d6d379-f507-44c2-a23c-238f2a3df928|Linux LVM|lvm|lvm V|8e00|30 43
bc13c2ff-59e6-4262-a352-b275fd6f7172|Linux extended boot|bls_boot||ea00|48 136`),
  dos: types(`
00|Empty
05|Extended||extended E
06|FAT16|||0700
07|HPFS/NTFS/exFAT|||0700
0b|W95 FAT32|||0700
0c|W95 FAT32 (LBA)|lba||0700
0e|W95 FAT16 (LBA)|lba||0700
0f|W95 Ext'd (LBA)|lba
41|PPC PReP Boot|prep||4100
82|Linux swap / Solaris|swap|swap S|8200
83|Linux||linux L|8300
85|Linux extended||linuxex X
8e|Linux LVM|lvm|lvm V|8e00
da|Non-FS data
ea|Linux extended boot|bls_boot||ea00
ef|EFI (FAT-12/16/32)|esp|uefi U|ef00
fd|Linux raid autodetect|raid|raid R|fd00`),
};

export function typeOf(id: string): PartitionType | undefined {
  return [...TYPES.gpt, ...TYPES.dos].find((type) => type.id === id);
}

export const typeName = (id: string): string => typeOf(id)?.name ?? 'unknown';

/** The type that a partition gets where none is asked for. */
export const linuxType = (scheme: Scheme): string => (scheme === 'dos' ? '83' : '0fc63daf-8483-4772-8e79-3d69d8477de4');

export const isExtended = ({ type }: { readonly type: string }): boolean => ['05', '0f', '85'].includes(type);
