import type { Program } from '../../../../shell/process';
import { virtCat } from './virt-cat';
import { virtCustomize } from './virt-customize';
import { virtLs } from './virt-ls';
import { virtSysprep } from './virt-sysprep';

/** The tools that work on a system inside a disk image. */
export const programs: Readonly<Record<string, Program>> = {
  'virt-customize': virtCustomize,
  'virt-sysprep': virtSysprep,
  'virt-cat': virtCat,
  'virt-ls': virtLs,
};
