// Finds the browsers for the browser tests, or installs Debian's packages.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

const firstExisting = (...paths) => paths.find((path) => path && existsSync(path));

const onPath = (...names) =>
  names.flatMap((name) => (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, name)));

const onMacOs = (application, program = application) =>
  ['/', homedir()].map((top) => join(top, 'Applications', `${application}.app`, 'Contents/MacOS', program));

const onWindows = (path) =>
  ['ProgramFiles', 'ProgramFiles(x86)', 'LocalAppData'].map(
    (name) => process.env[name] && join(process.env[name], path),
  );

/** Where `npx playwright install chromium` puts it. Playwright is slow to load, so it is asked last. */
const ofPlaywright = () => createRequire(import.meta.url)('@playwright/test').chromium.executablePath();

/** Path of an installed Chromium, Chrome or Edge, or undefined. */
export const findChromium = () =>
  firstExisting(
    process.env.CHROMIUM_PATH,
    ...onPath('chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'microsoft-edge'),
    ...['Google Chrome', 'Chromium', 'Microsoft Edge'].flatMap((name) => onMacOs(name)),
    ...onWindows('Google/Chrome/Application/chrome.exe'),
    ...onWindows('Microsoft/Edge/Application/msedge.exe'),
  ) ?? firstExisting(ofPlaywright());

const canInstall = () => process.getuid?.() === 0 && existsSync('/usr/bin/apt-get');

export const canHaveChromium = () => canInstall() || (findHeadlessShell() ?? findChromium()) !== undefined;

/** The same engine without a window and toolbars, which cost seconds for each new profile. */
export const findHeadlessShell = () =>
  process.env.CHROMIUM_PATH ? undefined : firstExisting('/usr/bin/chromium-headless-shell');

const findFirefox = () =>
  firstExisting(
    process.env.FIREFOX_PATH,
    ...onPath('firefox-esr', 'firefox'),
    ...onMacOs('Firefox', 'firefox'),
    ...onWindows('Mozilla Firefox/firefox.exe'),
  );

const findWebKit = () =>
  firstExisting('/usr/bin/xvfb-run') && firstExisting(process.env.WEBKIT_DRIVER_PATH, '/usr/bin/WebKitWebDriver');

/** Each returns the path of the program, or undefined if it is missing and cannot be installed. */
export const ensureChromium = () => ensure(findChromium, ['chromium']);
export const ensureHeadlessShell = () => ensure(findHeadlessShell, ['chromium-headless-shell']);
export const ensureFirefox = () => ensure(findFirefox, ['firefox-esr']);
export const ensureWebKit = () => ensure(findWebKit, ['webkit2gtk-driver', 'xvfb', 'xauth']);

/** Installs only as root on a system with apt, together with a font that has Hangul. */
function ensure(find, packages) {
  const found = find();
  if (found) return found;
  if (!canInstall()) return undefined;
  const apt = (...args) =>
    execFileSync('apt-get', args, { stdio: 'ignore', env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } });
  try {
    apt('update', '-qq');
    apt('install', '-y', '-qq', ...packages, 'fonts-noto-cjk');
  } catch {
    return undefined;
  }
  return find();
}
