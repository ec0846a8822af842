/** Replaces the agents' scripts and library that an earlier release installed, unless the student has edited them. */
import { PACKAGED_TEXTS } from '../../agents/files/packaged-texts';
import { entryOf } from '../../kernel/records';
import { md5 } from '../../machine/md5';
import { changeText, type DirectoryChange } from './systems';

/** The MD5 digests of those texts. */
const FORMER_TEXTS: Readonly<Record<string, readonly string[]>> = {
  '/usr/lib/ocf/lib/heartbeat/ocf-returncodes': ['4816c6cc3824972ee250fffc112b163d'],
  '/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs': [
    'da6f62a0c9ab96635d530ea1fd1f95d3',
    'bddbd24bb22eda005980798235ebb481',
    'c1c23f828555a4b07b3aa4a6f448da23',
    '4eb88b5dca234e88d973a7730ea21bd3',
  ],
  '/usr/lib/ocf/resource.d/heartbeat/Dummy': [
    'f0e13704e820a97e82d0e7c99acfac14',
    '0b50830bf539ab1046854b30ae03529f',
    '574a2e0ebc9d8247ef87807abef3851f',
  ],
  '/usr/lib/ocf/resource.d/heartbeat/Stateful': [
    '50a8e0e45cb07ae7b7c69ba06fe3c991',
    '138cea6646bed1af738e6668aab03de1',
    '492cd45b15e79eabbdb6ae8359b13dd1',
    '7948c94316a980d044c4d53781740cb5',
    '7fb87fc6e2238be2d690e7fec9f76b27',
    '1d0c783a5342a03b061cd147b38942b9',
  ],
  '/usr/lib/ocf/resource.d/pacemaker/Stateful': [
    '058b1e52092f4a7483791cbd87a0204d',
    '138cea6646bed1af738e6668aab03de1',
    '35fd6b8b3ff811f8e0a37bbe1f7a24d4',
    'a88db9a851ade7202c3b086a5c244f4c',
    '28da0fa8d184b1c9b36d7eea6247b7a2',
    'aaf95ce08e49fe5ff04b76778f9b5a8f',
  ],
  '/usr/lib/ocf/resource.d/pacemaker/Dummy': [
    'c39e8594c4ebcb6e6be36b614d48b4f8',
    'd6668ee021b464eabf4ddca9f410bff9',
    '8bb97f4ac9d92e43677888727e39eb66',
  ],
};

export const updateAgentScripts: DirectoryChange = (root) =>
  Object.entries(FORMER_TEXTS).reduce((tree, [path, digests]) => {
    const today = entryOf(PACKAGED_TEXTS, path) as string;
    return changeText(tree, path, (text) => (text !== today && digests.includes(md5(text)) ? today : text));
  }, root);
