import { randomUuid } from '../../../kernel/random';
import { errorText, FileError, type FileErrorCode } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { deviceNamed, isBusy, isMounted } from '../../../storage/devices';
import { type MirrorMark, mirrorMarkOf, visibleSignature } from '../../../storage/drbd/signature';
import { type Access, contentAt, type IoFailure, ioFailure, type Place, writeContent } from '../../../storage/io';
import { probe } from '../../../storage/udev';
import type { Content, Signature } from '../../../world/medium';
import type { BlockDevice } from '../../../world/storage';
import { refuse } from '../../kit/errors';
import { at, openDevice, patiently } from './access';

export const isUuid = (text: string): boolean => /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(text);
export const newUuid = (process: Process): string => process.transact((world) => randomUuid(world));

/** A block device or an image file in the hands of a program that partitions, formats or repairs it. */
export class RawDevice {
  private constructor(
    readonly process: Process,
    /** As it was typed. */
    readonly path: string,
    readonly device: BlockDevice,
  ) {}

  /** Refuses with the tool's own complaint where it can't be opened or read. */
  static async open(
    process: Process,
    path: string,
    complaint: (reason: string, code: FileErrorCode) => string,
    status = 1,
  ): Promise<RawDevice> {
    const device = await tryOpen(process, path, 'read');
    if (device instanceof FileError) refuse(complaint(device.text, device.code), status);
    if (ioFailure(at(process, device), 'read')) refuse(complaint(errorText.EIO, 'EIO'), status);
    return new RawDevice(process, path, device);
  }

  get isImage(): boolean {
    return this.device.name.startsWith('/');
  }

  get isMounted(): boolean {
    return isMounted(this.process.machine, this.device);
  }

  get isBusy(): boolean {
    const { machine } = this.process;
    return isBusy(machine, deviceNamed(machine, this.device.name) ?? this.device);
  }

  content(offset = 0): Content | undefined {
    return contentAt(at(this.process, this.device), offset);
  }

  signature(offset = 0): Signature | undefined {
    const content = this.content(offset);
    return content && 'signature' in content ? content.signature : undefined;
  }

  get mirrorMark(): MirrorMark | undefined {
    return mirrorMarkOf(at(this.process, this.device));
  }

  /** What the tools that ask libblkid take the device for. */
  get visibleSignature(): Signature | undefined {
    return visibleSignature(at(this.process, this.device));
  }

  /** Writes, and lets udev look. Gives what `strerror` says where it fails. */
  async change(write: (place: Place) => IoFailure | undefined): Promise<string | undefined> {
    const device = await tryOpen(this.process, this.path, 'write');
    if (device instanceof FileError) return device.text;
    const failure = await patiently(this.process, (world, machine) => {
      const outcome = write({ world, machine, device });
      if (!outcome) probe(world, machine, device.name);
      return outcome;
    });
    return failure && errorText[failure];
  }

  /** Puts a content in the place of what is there; null wipes that. */
  write(content: Content | null, offset = 0): Promise<string | undefined> {
    return this.change((place) => writeContent(place, content, offset));
  }
}

async function tryOpen(process: Process, path: string, access: Access): Promise<BlockDevice | FileError> {
  try {
    return await openDevice(process, path, access);
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}
