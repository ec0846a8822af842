import { lazyGroup, type Manifest } from '../../kit/family';

/** Users, groups, passwords and logins, and running commands as another user. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'adduser chage chpasswd deluser gpasswd groupadd groupdel groupmod groups id last passwd runuser su sudo ' +
      'useradd userdel usermod visudo who whoami',
    async () => (await import('./programs')).programs,
  ),
};
