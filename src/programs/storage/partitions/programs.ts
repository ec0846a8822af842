import type { ProgramTable } from '../../../shell/process';
import { cfdisk } from './fdisk/cfdisk';
import { fdisk } from './fdisk/fdisk';
import { sfdisk } from './fdisk/sfdisk';
import { gdisk } from './gdisk/gdisk';
import { sgdisk } from './gdisk/sgdisk';
import { parted } from './parted/parted';
import { partprobe } from './parted/partprobe';
import { wipefs } from './wipefs';

export const programs: ProgramTable = { cfdisk, fdisk, gdisk, parted, partprobe, sfdisk, sgdisk, wipefs };
