import type { StackLayer } from '../../../../../views/storage/storage-view';

const USERS: readonly StackLayer['kind'][] = ['mount', 'guest', 'export'];

export const isUser = ({ kind }: StackLayer): boolean => USERS.includes(kind);

/** A volume that is inactive or another machine's is how a cluster keeps it. */
export const isTroubled = ({ obstacle }: StackLayer): boolean =>
  obstacle !== undefined && obstacle !== 'inactive' && obstacle !== 'foreign';
