@import io.groundwork.controller.report.history.LogEntry
@import io.groundwork.controller.report.page.HostMatrix
@import java.util.List
@param HostMatrix matrix
@param List<LogEntry> endpoints
<section id="hosts" aria-labelledby="hosts-head">
  <h2 id="hosts-head">Hosts and components</h2>
  @if(matrix.rows().isEmpty())
    <p class="none">The run did not reach any host.</p>
  @else
  <div class="scroll" tabindex="0" role="region" aria-labelledby="hosts-head">
  <table class="matrix ${matrix.dense() ? "dense" : ""}">
    <thead><tr><th scope="col">Host</th><th scope="col">State</th>
      @for(var component : matrix.components())
        <th scope="col">${component}</th>
      @endfor
    </tr></thead>
    <tbody>
      @for(var row : matrix.rows())
        <tr class="item">
          <th scope="row"><span class="host">${row.host()}</span>@if(!row.roles().isEmpty())<small>${String.join(", ", row.roles())}</small>@endif</th>
          <td><span class="badge state-${row.state().isEmpty() ? "none" : row.state()}">${row.state().isEmpty() ? "–" : row.state().equals("whole") ? "complete" : row.state()}</span></td>
          @for(var cell : row.cells())
            <td class="cell ${cell.look()}">
              @if(cell.empty())<span class="dim">–</span>@endif
              @if(cell.stuck() > 0)<span class="n bad">${cell.stuck()} failed</span>@endif
              @if(cell.changed() > 0)<span class="n">${cell.changed()} changed</span>@endif
              @if(cell.wouldChange() > 0)<span class="n">${cell.wouldChange()} would change</span>@endif
              @if(cell.same() > 0)<span class="n dim">${cell.same()} unchanged</span>@endif
              @if(cell.closed() > 0)<span class="n bad">${cell.closed()} closed</span>@endif
              @if(cell.open() > 0)<span class="n gate">${cell.open()} open</span>@endif
            </td>
          @endfor
        </tr>
      @endfor
    </tbody>
  </table>
  </div>
  <p class="key">Resources: changed, unchanged, failed. Gates: <span class="gate">open</span>, closed.</p>
  @endif
  @if(!endpoints.isEmpty())
    <dl class="facts endpoints">
      @for(var endpoint : endpoints)
        <div><dt>${endpoint.text("component")}</dt><dd>${endpoint.text("text")}</dd></div>
      @endfor
    </dl>
  @endif
</section>
