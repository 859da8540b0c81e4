// kafkajs 2.2.4 passes a negative delay to setTimeout after every response. That is harmless, but newer Node releases print a warning.
for (const print of process.listeners('warning')) {
  process.off('warning', print);
  process.on('warning', (warning) => {
    if (warning.name !== 'TimeoutNegativeWarning') print(warning);
  });
}
