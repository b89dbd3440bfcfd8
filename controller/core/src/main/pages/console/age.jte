@param io.groundwork.controller.report.console.ConsolePage page
@param java.time.Instant at
<span class="age" data-at="${at.toEpochMilli()}">Figures are <span>${page.age(at)}</span> old</span>
