@import io.groundwork.controller.report.page.RunPage
@param RunPage page
@template.layout(title = page.overview().title() + " · " + page.overview().verdict(), content = @`
@template.parts.overview(overview = page.overview(), damaged = page.damaged())
<nav aria-label="Sections">
  <a href="#hosts">Hosts</a>
  <a href="#timeline">Timeline</a>
  <a href="#changes">Changes</a>
  <a href="#gates">Gates</a>
  <a href="#findings">Findings</a>
  <label class="filter">Filter <input id="filter" type="search" placeholder="host, file, word …" autocomplete="off"></label>
</nav>
<main>
@template.parts.trouble(trouble = page.failures())
@template.parts.hosts(matrix = page.matrix(), endpoints = page.endpoints())
@template.parts.timeline(timeline = page.timeline(), shares = page.shares(), longest = page.longest())
@template.parts.changes(changes = page.changes(), plan = page.overview().title().startsWith("plan"))
@template.parts.gates(gates = page.gates())
@template.parts.findings(trouble = page.failures(), notes = page.notes())
@template.parts.extras(extras = page.extras())
</main>
<footer>
  <p>Created by <code>groundwork report</code> from the log <code class="path">${page.log()}</code>, which has one JSON object per line.</p>
  @if(!page.beside().isEmpty())
    <p>Other files of this run: @for(var file : page.beside())<code class="path">${file}</code> @endfor</p>
  @endif
</footer>
`)
