import type { ProgramTable } from '../../../shell/process';
import { findmnt } from './findmnt';
import { mount } from './mount';
import { mountpoint } from './mountpoint';
import { swapoff } from './swapoff';
import { swapon } from './swapon';
import { sync } from './sync';
import { umount } from './umount';

export const programs: ProgramTable = { findmnt, mount, mountpoint, swapoff, swapon, sync, umount };
