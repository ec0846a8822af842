import { lazyGroup, type Manifest } from '../../kit/family';

/** Users, groups and passwords. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'adduser chage chpasswd deluser gpasswd groupadd groupdel groupmod groups id passwd useradd userdel usermod whoami',
    async () => (await import('./programs')).programs,
  ),
};
