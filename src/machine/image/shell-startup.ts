/** The login file of a home directory, such as `.bash_profile`. */
export function loginProfile(name: string): string {
  return `# ~/${name}
# A login bash skips ~/.bashrc unless it is told to read it.
test -z "$BASH_VERSION" || test ! -e ~/.bashrc || source ~/.bashrc
`;
}

/** The `.bashrc` that a new account gets. */
export const SKELETON_BASHRC = `# ~/.bashrc
test ! -e /etc/bashrc || source /etc/bashrc

# Your own programs come first. A nested shell has inherited them already.
own_programs="$HOME/.local/bin:$HOME/bin"
case ":$PATH:" in
  *":$own_programs:"*) export PATH ;;
  *) export PATH="$own_programs:$PATH" ;;
esac
unset own_programs
`;

/** Debian's `/etc/bash.bashrc`. */
export const DEBIAN_BASHRC = `# /etc/bash.bashrc
# Scripts have no prompt, and should not get one.
test -z "$PS1" || PS1='\\u@\\h:\\w\\$ '
`;

/** Root's `.bashrc` on CentOS. */
export const ROOT_BASHRC = `# ~/.bashrc
test ! -e /etc/bashrc || source /etc/bashrc

# Ask before a file is overwritten or deleted.
alias cp='cp -i' mv='mv -i' rm='rm -i'
`;
