// CPU time of the test's own process. Unlike elapsed time, it does not grow when other processes keep the machine busy.

/** @returns a function that gives the milliseconds of user CPU time since this call */
export function cpuTimer(): () => number {
  const start = process.cpuUsage();
  return () => process.cpuUsage(start).user / 1000;
}
