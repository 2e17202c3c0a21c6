import type { PictureLogger } from './picture-logger.js';

const missing =
  'HEIC photos (the iPhone format) will be sent as files without a preview. ' +
  'To get previews, install heif-dec or heif-convert (on Debian, the libheif-examples package).';
const failing =
  'could not read a HEIC photo. If this happens with every HEIC photo, install the decoder (on Debian and Ubuntu, the libheif-plugin-libde265 package).';

/** The program that reads HEIC. It can be installed while the server runs. */
export class HeifProgram {
  private isWarned = false;
  private hasFailed = false;

  constructor(
    private readonly search: () => Promise<string | undefined>,
    private readonly logger: PictureLogger,
  ) {}

  /** Its path. Undefined if there is none, which is logged once. */
  async find(): Promise<string | undefined> {
    const found = await this.search();
    if (found === undefined && !this.isWarned) {
      this.isWarned = true;
      this.logger.warn({}, missing);
    }
    return found;
  }

  /** Logs the first failure. */
  failed(error: unknown): void {
    if (!this.hasFailed) this.logger.warn({ err: error }, failing);
    this.hasFailed = true;
  }
}
