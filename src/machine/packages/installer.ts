/** The repository name that `dnf list` shows for packages installed with the operating system. */
export const INSTALLER = 'anaconda';
